package io.memberlist.spring.request;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.ReflectionHints;
import org.springframework.aot.hint.annotation.ReflectiveProcessor;
import org.springframework.core.ResolvableType;

/** Registers native image hints for an annotated handler or request, and for its answer. */
final class RequestReflection implements ReflectiveProcessor {

  @Override
  public void registerReflectionHints(ReflectionHints hints, AnnotatedElement element) {
    if (element instanceof Method method && method.getParameterCount() > 0) {
      hints.registerMethod(method, ExecutableMode.INVOKE);
      registerReflectionHints(hints, method.getParameterTypes()[0]);
    } else if (element instanceof Class<?> request && Question.class.isAssignableFrom(request)) {
      var answer = ResolvableType.forClass(request).as(Question.class).getGeneric(0);
      new BindingReflectionHintsRegistrar()
          .registerReflectionHints(hints, request, answer.getType());
    }
  }
}
