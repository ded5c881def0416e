package io.memberlist.spring.internal.reactor;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Objects;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Keeps a suspending {@code @Transactional} function in its transaction after it has resumed on
 * another thread. Spring starts the function in the coroutine context of its last argument, so this
 * advice adds the transaction to that context. Unlike {@link CoroutineBuilders}, it needs only
 * Kotlin's public API, and so also works in a native image.
 */
final class Coroutines implements MethodInterceptor, BeanPostProcessor {

  private static final String CONTINUATION = "kotlin.coroutines.Continuation";

  private final Class<?> continuation =
      ClassUtils.resolveClassName(CONTINUATION, Coroutines.class.getClassLoader());
  private final Method getContext = ClassUtils.getMethod(continuation, "getContext");

  private Coroutines() {}

  /** Advises existing and future transactional beans, if Kotlin coroutines are present. */
  static void follow(ConfigurableListableBeanFactory beans) {
    if (!CoroutineBuilders.PRESENT) {
      return;
    }
    var advice = new Coroutines();
    beans.addBeanPostProcessor(advice);
    for (var name : beans.getSingletonNames()) {
      advice.advise(beans.getSingleton(name));
    }
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    advise(bean);
    return bean;
  }

  /** Adds this advice last to a transactional proxy, so that it runs inside the transaction. */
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
    var scope = ScopedSubscriber.CURRENT.get();
    if (scope == null || last < 0 || call.getMethod().getParameterTypes()[last] != continuation) {
      return call.proceed();
    }
    var caller = Objects.requireNonNull(arguments[last]);
    var context = CoroutineBuilders.withScope(getContext.invoke(caller), scope);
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
