package io.memberlist.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.test.ReactiveDatabase;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.OverridingClassLoader;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/** An application may exclude memberlist-spring-boot-reactor, or list its jars by hand. */
@ExtendWith(OutputCaptureExtension.class)
class WithoutHooksModuleTest {

  private static final String WARNING = "memberlist-spring-boot-reactor is not on the class path";

  /** Publishes in both ways in a transaction that fails, and returns what was sent. */
  public static class Application implements Function<Boolean, List<String>> {

    @Override
    public List<String> apply(Boolean hooksNeeded) {
      var sent = new ArrayList<String>();
      var database = ReactiveDatabase.immediate();
      var beans = new DefaultListableBeanFactory();
      beans.registerSingleton("database", database);
      try (var transactions = new Transactions()) {
        transactions.hookReactor(beans, () -> hooksNeeded);
        transactions.watch(beans, () -> hooksNeeded);
        var body =
            Mono.deferContextual(
                context -> {
                  Transactions.afterCommit(() -> sent.add("plain"), () -> {}, () -> {});
                  SubscriberTransactions.afterCommit(
                      context, () -> sent.add("reactive"), () -> {}, () -> {});
                  return Mono.error(new ArithmeticException());
                });
        TransactionalOperator.create(database)
            .transactional(body)
            .onErrorComplete(ArithmeticException.class)
            .block();
      }
      return sent;
    }
  }

  @SuppressWarnings("unchecked")
  private static List<String> runWithoutTheModule(boolean hooksNeeded) throws Exception {
    var loader =
        new OverridingClassLoader(Application.class.getClassLoader()) {
          @Override
          protected boolean isEligibleForOverriding(String name) {
            return name.startsWith(Transactions.class.getPackageName());
          }

          @Override
          protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith("io.memberlist.spring.internal.reactor.")) {
              throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
          }
        };
    var application = BeanUtils.instantiateClass(loader.loadClass(Application.class.getName()));
    return ((Function<Boolean, List<String>>) application).apply(hooksNeeded);
  }

  @Test
  void anApplicationThatWantsHooksRunsAndIsWarnedOnce(CapturedOutput output) throws Exception {
    assertThat(runWithoutTheModule(true)).containsExactly("plain");
    assertThat(output).containsOnlyOnce(WARNING);
  }

  @Test
  void anApplicationThatNeedsNoHooksIsNotWarned(CapturedOutput output) throws Exception {
    assertThat(runWithoutTheModule(false)).doesNotContain("reactive");
    assertThat(output).doesNotContain(WARNING);
  }
}
