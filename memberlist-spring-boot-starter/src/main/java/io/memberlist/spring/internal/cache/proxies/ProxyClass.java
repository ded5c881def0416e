package io.memberlist.spring.internal.cache.proxies;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.ReflectionUtils;

/**
 * A generated proxy subclass, and how its instances are created. A proxy forwards every method that
 * it can, so its own fields usually stay empty. There are two exceptions:
 *
 * <ol>
 *   <li>Spring's caches have final getters, whose fields their constructor sets.
 *   <li>A class of the application may {@linkplain ProxyLimits#usesFieldsOfProxy use the proxy's
 *       fields}. They are then copied by reflection. Java 26 and newer warn of that or forbid it.
 * </ol>
 */
record ProxyClass(Class<?> type, List<CacheConstructor> constructors, List<Field> copied) {

  private static final SpringObjenesis OBJENESIS = new SpringObjenesis();

  /** Returns null if the proxy would need a copy of a field that it may not have. */
  static @Nullable ProxyClass of(Class<?> base, Class<?> generated, Predicate<Field> mayCopy) {
    var constructors = CacheConstructor.of(base, generated);
    var copied =
        constructors.isEmpty() && ProxyLimits.usesFieldsOfProxy(base)
            ? fields(base)
            : List.<Field>of();
    return copied.stream().allMatch(mayCopy)
        ? new ProxyClass(generated, constructors, copied)
        : null;
  }

  /** Returns whether this JVM lets the starter set the field. Asking may cause its warning. */
  static boolean canSet(Field field) {
    try {
      MethodHandles.lookup().unreflectSetter(field);
      return true;
    } catch (IllegalAccessException _) {
      return false;
    }
  }

  /** Returns a proxy that has no callbacks yet. */
  Object newProxy(Object target) {
    for (var constructor : constructors) {
      var proxy = constructor.newProxy(target);
      if (proxy != null) {
        return proxy;
      }
    }
    var proxy = OBJENESIS.newInstance(type);
    copy(target, proxy);
    return proxy;
  }

  /**
   * Copies the target's fields to the proxy, if it needs them. Avoids Spring's {@code setField}, so
   * that the JVM's warning about final fields names this class rather than Spring's.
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
