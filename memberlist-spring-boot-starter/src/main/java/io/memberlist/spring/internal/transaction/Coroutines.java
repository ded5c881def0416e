package io.memberlist.spring.internal.transaction;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Objects;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.Advised;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Keeps a suspending {@code @Transactional} function in its transaction after it has resumed on
 * another thread. Spring starts the function in the coroutine context of its last argument, so this
 * advice adds an element to that context. It uses reflection, because Kotlin is optional.
 */
final class Coroutines implements MethodInterceptor, BeanPostProcessor {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private static final String ELEMENTS = "kotlinx.coroutines.ThreadContextElementKt";

  private final Class<?> continuation;
  private final Method getContext;
  private final Method plus;
  private final Method asContextElement;

  private Coroutines(@Nullable ClassLoader loader) throws ReflectiveOperationException {
    var context = ClassUtils.forName("kotlin.coroutines.CoroutineContext", loader);
    continuation = ClassUtils.forName("kotlin.coroutines.Continuation", loader);
    getContext = continuation.getMethod("getContext");
    plus = context.getMethod("plus", context);
    asContextElement =
        ClassUtils.forName(ELEMENTS, loader)
            .getMethod("asContextElement", ThreadLocal.class, Object.class);
  }

  /** Advises the transactional beans that exist, and those that are created later. */
  static void follow(ConfigurableListableBeanFactory beans) {
    if (!ClassUtils.isPresent(ELEMENTS, beans.getBeanClassLoader())) {
      return;
    }
    try {
      var advice = new Coroutines(beans.getBeanClassLoader());
      beans.addBeanPostProcessor(advice);
      for (var name : beans.getSingletonNames()) {
        advice.advise(beans.getSingleton(name));
      }
    } catch (ReflectiveOperationException e) {
      log.warn(
          "Cluster events of a coroutine may not wait for its transaction; publish them from a"
              + " Mono: {}",
          e.toString());
    }
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    advise(bean);
    return bean;
  }

  /** The advice goes last, where the transaction has begun. */
  private void advise(@Nullable Object bean) {
    if (bean instanceof Advised proxy
        && !proxy.isFrozen()
        && has(proxy, TransactionInterceptor.class)
        && !has(proxy, Coroutines.class)) {
      proxy.addAdvice(this);
    }
  }

  private static boolean has(Advised proxy, Class<?> advice) {
    return Arrays.stream(proxy.getAdvisors()).anyMatch(each -> advice.isInstance(each.getAdvice()));
  }

  @Override
  public @Nullable Object invoke(MethodInvocation call) throws Throwable {
    var arguments = call.getArguments();
    int last = arguments.length - 1;
    var transaction = ReactorScope.current();
    if (transaction == null
        || last < 0
        || call.getMethod().getParameterTypes()[last] != continuation) {
      return call.proceed();
    }
    var caller = Objects.requireNonNull(arguments[last]);
    var element = asContextElement.invoke(null, ReactorScope.variable(), transaction);
    var context = plus.invoke(getContext.invoke(caller), element);
    arguments[last] =
        Proxy.newProxyInstance(
            continuation.getClassLoader(),
            new Class<?>[] {continuation},
            (proxy, method, values) ->
                method.equals(getContext)
                    ? context
                    : ReflectionUtils.invokeMethod(method, caller, values));
    try {
      return call.proceed();
    } finally {
      arguments[last] = caller;
    }
  }
}
