package io.memberlist.spring.internal.request;

import io.memberlist.cluster.request.RequestHandler;
import io.memberlist.cluster.request.RequestLimits;
import io.memberlist.spring.request.ClusterRequestHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.ResolvableType;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import reactor.core.publisher.Mono;

/** A {@link ClusterRequestHandler} whose signature has been checked. */
final class HandlerMethod implements RequestHandler<Object, CompletionStage<Object>> {

  private final String name;
  private final Object bean;
  private final Method method;
  private final Class<?> requestType;
  private final boolean reactive;

  HandlerMethod(String name, Object bean, Method declared) {
    this.name = name;
    this.bean = bean;
    var parameters = declared.getParameterTypes();
    Assert.isTrue(
        parameters.length == 1 || (parameters.length == 2 && parameters[1] == String.class),
        "it must take the request, and may also take the asker's name as a String");
    Assert.isTrue(!Modifier.isStatic(declared.getModifiers()), "it must not be static");
    Assert.isTrue(
        !AopUtils.isCglibProxy(bean) || !Modifier.isFinal(declared.getModifiers()),
        "it must not be final, because its bean is a proxy");
    var target = AopProxyUtils.ultimateTargetClass(bean);
    requestType = ResolvableType.forMethodParameter(declared, 0, target).toClass();
    reactive = declared.getReturnType().getName().equals("reactor.core.publisher.Mono");
    checkResult(ResolvableType.forMethodReturnType(declared, target));
    method = AopUtils.selectInvocableMethod(declared, bean.getClass());
    ReflectionUtils.makeAccessible(method);
  }

  private void checkResult(ResolvableType returned) {
    var result = returned;
    if (reactive) {
      result = returned.getGeneric(0);
    } else if (CompletionStage.class.isAssignableFrom(returned.toClass())) {
      result = returned.as(CompletionStage.class).getGeneric(0);
    } else if (returned.toClass() == void.class) {
      result = ResolvableType.forClass(Void.class);
    } else if (returned.toClass().isPrimitive()) {
      result = ResolvableType.forClass(ClassUtils.resolvePrimitiveIfNecessary(returned.toClass()));
    }
    var expected = Payloads.answerOf(requestType);
    // A request without a declared answer type is rejected later, by Payloads.typeOf.
    if (expected.toClass() != Object.class && !expected.isAssignableFrom(result)) {
      throw new IllegalArgumentException(
          "it returns %s, but %s is answered by %s, or by a CompletionStage or Mono of that"
              .formatted(returned, requestType.getSimpleName(), expected));
    }
  }

  Class<?> requestType() {
    return requestType;
  }

  @Override
  @SuppressWarnings("unchecked") // the stage is only read
  public CompletionStage<Object> answer(String asker, Object request)
      throws IllegalAccessException {
    Object result;
    try {
      result =
          method.getParameterCount() == 1
              ? method.invoke(bean, request)
              : method.invoke(bean, request, asker);
    } catch (InvocationTargetException e) {
      return CompletableFuture.failedFuture(e.getTargetException());
    }
    if (reactive && result != null) {
      return Monos.subscribe(result);
    }
    return result instanceof CompletionStage<?> stage
        ? (CompletionStage<Object>) stage
        : CompletableFuture.completedFuture(result);
  }

  @Override
  public String toString() {
    return name;
  }

  /** Isolates the use of Reactor, an optional dependency, so it is loaded only when needed. */
  private static final class Monos {

    /** Subscribes, and cancels the subscription after the longest possible request timeout. */
    static CompletionStage<Object> subscribe(Object mono) {
      return ((Mono<?>) mono).cast(Object.class).timeout(RequestLimits.MAX_TIMEOUT).toFuture();
    }
  }
}
