package io.memberlist.spring.internal.reactor;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/**
 * Reads the fields of library objects by reflection. Lookup by type is preferred, because field
 * names change more often between versions.
 */
final class Fields {

  private static final ClassValue<Field[]> READABLE =
      new ClassValue<>() {
        @Override
        protected Field[] computeValue(Class<?> type) {
          return Arrays.stream(type.getDeclaredFields())
              .filter(field -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible())
              .toArray(Field[]::new);
        }
      };

  private Fields() {}

  /** Returns the value of the first field declared with exactly the given type, or null. */
  static <T> @Nullable T read(Object owner, Class<T> type) {
    for (var field : READABLE.get(owner.getClass())) {
      if (field.getType() == type) {
        @SuppressWarnings("unchecked")
        var value = (T) ReflectionUtils.getField(field, owner);
        return value;
      }
    }
    return null;
  }

  /** Returns the value of the field with the given name, or null. */
  static @Nullable Object named(Object owner, String name) {
    for (var field : READABLE.get(owner.getClass())) {
      if (field.getName().equals(name)) {
        return ReflectionUtils.getField(field, owner);
      }
    }
    return null;
  }
}
