package io.memberlist.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionInterceptor;

/** The hooks know a blocking {@code @Transactional} method only by Spring's stack frame. */
@Tag("boot")
class ReactiveInTransactionalMethodTest extends HookedReactor {

  static class Service {
    @Transactional
    public void inTransaction(Runnable body) {
      body.run();
    }
  }

  @Test
  void anEventFollowsTheReactiveTransactionWithinTheMethod() {
    TransactionManager blocking = new BlockingTransactionsTest.Manager();
    var proxies = new ProxyFactory(new Service());
    proxies.addAdvice(
        new TransactionInterceptor(blocking, new AnnotationTransactionAttributeSource()));
    var service = (Service) proxies.getProxy();

    service.inTransaction(
        () -> {
          start(false, sending("undone"));
          start(true, sending("committed"));
        });

    assertThat(sent).containsExactly("committed");
  }
}
