package io.memberlist.spring.internal.cache.proxies;

import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ClassUtils;

/** Finds the members of a class that would behave differently behind a proxy. */
public final class ProxyLimits {

  private ProxyLimits() {}

  /**
   * Returns whether an application class has mutable fields, and also methods that a proxy cannot
   * forward (final ones, or private ones that Spring calls). Such methods read the proxy's copy of
   * the fields, which may be stale.
   */
  public static boolean mayReadStaleFields(Class<?> type) {
    var own =
        Stream.<Class<?>>iterate(type, ProxyLimits::isOfApplication, Class::getSuperclass).toList();
    return own.stream()
            .flatMap(each -> Arrays.stream(each.getDeclaredFields()))
            .anyMatch(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.FINAL)) == 0)
        && own.stream()
            .flatMap(each -> Arrays.stream(each.getDeclaredMethods()))
            .anyMatch(ProxyLimits::runsOnProxy);
  }

  /**
   * Returns whether code may use a field of the proxy rather than the target. In Spring's classes,
   * only public final methods do.
   */
  static boolean usesFieldsOfProxy(Class<?> type) {
    for (var each = type; !each.getName().startsWith("java."); each = each.getSuperclass()) {
      if (each.getName().matches("org\\.springframework\\.(cache|cloud|data)\\..*")
          ? ofInstances(each.getDeclaredMethods())
              .anyMatch(it -> has(it, Modifier.PUBLIC) && has(it, Modifier.FINAL))
          : bypassesProxy(each)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Looks for final methods, private ones that an annotation may make Spring call, and fields that
   * are accessed directly: because they are visible, or by code that is given an instance. Examples
   * are {@code compareTo}, a nested class, and the method for a Kotlin default argument.
   */
  private static boolean bypassesProxy(Class<?> type) {
    return ofInstances(type.getDeclaredMethods())
            .anyMatch(it ->
                has(it, Modifier.PRIVATE)
                    ? it.getAnnotations().length > 0
                    : has(it, Modifier.FINAL))
        || ofInstances(type.getDeclaredFields())
            .anyMatch(it -> !has(it, Modifier.PRIVATE | Modifier.PROTECTED))
        || Stream.concat(Stream.of(type), Arrays.stream(type.getDeclaredClasses()))
            .anyMatch(code -> isGiven(code, type));
  }

  private static boolean isGiven(Class<?> code, Class<?> type) {
    return ofInstances(code.getDeclaredFields()).anyMatch(it -> it.getType() == type)
        || Arrays.stream(code.getDeclaredMethods())
            .anyMatch(it -> List.of(it.getParameterTypes()).contains(type));
  }

  private static <T extends Member> Stream<T> ofInstances(T[] members) {
    return Arrays.stream(members).filter(it -> !it.isSynthetic() && !has(it, Modifier.STATIC));
  }

  private static boolean has(Member member, int anyOfModifiers) {
    return (member.getModifiers() & anyOfModifiers) != 0;
  }

  private static boolean isOfApplication(Class<?> type) {
    return !type.getName().startsWith("java.")
        && !type.getName().startsWith("org.springframework.cache.");
  }

  private static boolean runsOnProxy(Method method) {
    int modifiers = method.getModifiers();
    return !Modifier.isStatic(modifiers)
        && (Modifier.isPrivate(modifiers) ? isCalledBySpring(method) : Modifier.isFinal(modifiers));
  }

  /** Returns whether a class itself declares scheduled methods or event listeners. */
  public static boolean hasMethodsForSpring(Class<?> type) {
    return Arrays.stream(type.getDeclaredMethods()).anyMatch(ProxyLimits::isCalledBySpring);
  }

  /**
   * Returns the bean's classes and interfaces that declare scheduled methods or event listeners.
   */
  static List<Class<?>> typesWithMethodsForSpring(Object bean) {
    var classes = Stream.<Class<?>>iterate(bean.getClass(), Objects::nonNull, Class::getSuperclass);
    return Stream.concat(classes, ClassUtils.getAllInterfacesAsSet(bean).stream())
        .filter(type -> isOfApplication(type) && hasMethodsForSpring(type))
        .toList();
  }

  private static boolean isCalledBySpring(Method method) {
    var annotations = MergedAnnotations.from(method);
    return annotations.isPresent(Scheduled.class) || annotations.isPresent(EventListener.class);
  }
}
