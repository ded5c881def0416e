package io.memberlist.spring.internal.codec;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.util.ReflectionUtils;

/**
 * Looks up Jackson's annotations by name, because Jackson may be missing. Spring's search is of no
 * use here: it opens every annotation, and fails on one that a module keeps closed.
 */
final class JacksonAnnotations {

  private static final String PACKAGE = "com.fasterxml.jackson.annotation.";

  private JacksonAnnotations() {}

  static MergedAnnotation<?> find(AnnotatedElement element, String simpleName) {
    return on(element)
        .filter(each -> nameOf(each).equals(PACKAGE + simpleName))
        .findFirst()
        .<MergedAnnotation<?>>map(MergedAnnotation::from)
        .orElse(MergedAnnotation.missing());
  }

  static boolean anyOn(AnnotatedElement element) {
    return on(element)
        .map(JacksonAnnotations::nameOf)
        .anyMatch(it -> it.startsWith("com.fasterxml.jackson.") || it.startsWith("tools.jackson."));
  }

  /**
   * Returns the annotations as Jackson finds them: the inherited ones too, and those in bundles.
   */
  private static Stream<Annotation> on(AnnotatedElement element) {
    Stream<? extends AnnotatedElement> all =
        switch (element) {
          case Class<?> type -> withSupertypes(type);
          case Method method ->
              withSupertypes(method.getDeclaringClass())
                  .map(type ->
                      ReflectionUtils.findMethod(
                          type, method.getName(), method.getParameterTypes()))
                  .filter(Objects::nonNull);
          default -> Stream.of(element);
        };
    return all.flatMap(each -> unbundled(each, List.of()));
  }

  private static Stream<Class<?>> withSupertypes(Class<?> type) {
    var parents =
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
    return Stream.concat(Stream.of(type), parents.flatMap(JacksonAnnotations::withSupertypes));
  }

  private static Stream<Annotation> unbundled(AnnotatedElement element, List<Annotation> outer) {
    return Stream.of(element.getDeclaredAnnotations())
        .filter(each -> !outer.contains(each))
        .flatMap(each ->
            isBundle(each)
                ? unbundled(
                    each.annotationType(), Stream.concat(outer.stream(), Stream.of(each)).toList())
                : Stream.of(each));
  }

  private static boolean isBundle(Annotation annotation) {
    return Stream.of(annotation.annotationType().getAnnotations())
        .anyMatch(each -> nameOf(each).equals(PACKAGE + "JacksonAnnotationsInside"));
  }

  private static String nameOf(Annotation annotation) {
    return annotation.annotationType().getName();
  }
}
