package io.memberlist.spring.internal.cache;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.ReflectionUtils;

/**
 * A generated proxy subclass, and how its instances get their target's field values. Fields that
 * are not final are always copied. For the final ones, there are three ways:
 *
 * <ol>
 *   <li>A constructor sets them, for Spring's own caches.
 *   <li>They stay empty if no code reads them on the proxy, as for Spring's own managers.
 *   <li>Reflection copies them. Java 26 and newer warn of that or forbid it, so there it is the
 *       last resort. Where the JVM allows it without a warning, all classes use reflection.
 * </ol>
 */
record ProxyClass(Class<?> type, @Nullable CacheConstructor constructor, List<Field> copied) {

  private static final SpringObjenesis OBJENESIS = new SpringObjenesis();

  /**
   * Chooses how to set the proxy's final fields. Returns null if that needs reflection and the JVM
   * forbids it.
   */
  static @Nullable ProxyClass of(Class<?> base, Class<?> generated, FinalFieldPolicy policy) {
    var fields = fields(base);
    if (!policy.allowsSilently()) {
      var nonFinal =
          fields.stream().filter(each -> !Modifier.isFinal(each.getModifiers())).toList();
      var constructor = CacheConstructor.of(base, generated);
      if (constructor != null) {
        return new ProxyClass(generated, constructor, nonFinal);
      }
      if (!ProxyLimits.mayReadFinalFields(base)) {
        return new ProxyClass(generated, null, nonFinal);
      }
      if (!fields.stream().allMatch(policy.canSet())) {
        return null;
      }
    }
    return new ProxyClass(generated, null, fields);
  }

  /** Returns a proxy that has no callbacks yet. */
  Object newProxy(Object target) {
    var constructed = constructor == null ? null : constructor.newProxy(target);
    var proxy = constructed == null ? OBJENESIS.newInstance(type) : constructed;
    copy(target, proxy);
    return proxy;
  }

  /**
   * Copies the target's fields to the proxy. Avoids Spring's {@code setField}, so that the JVM's
   * warning about final fields names this class rather than Spring's.
   */
  void copy(Object target, Object proxy) {
    try {
      for (var field : copied) {
        field.set(proxy, field.get(target));
      }
    } catch (IllegalAccessException e) {
      ReflectionUtils.handleReflectionException(e);
    }
  }

  private static List<Field> fields(Class<?> base) {
    var fields = new ArrayList<Field>();
    ReflectionUtils.doWithFields(
        base,
        field -> {
          if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
            fields.add(field);
          }
        });
    return fields;
  }
}
