package io.memberlist.spring.cluster;

import io.memberlist.spring.internal.spi.JsonMapping;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A shortcut past Jackson for records of single values, on which Jackson would spend two thirds of
 * an event's time. A module can change any type's JSON, so a type takes the shortcut only if
 * Jackson has given the same result for its first value.
 */
final class FlatRecordMapping implements JsonMapping {

  private static final class Shortcut {
    volatile @Nullable FlatRecord template;
    volatile boolean writes;
    volatile boolean reads;

    Shortcut(Class<?> type) {
      template = FlatRecord.of(type);
    }

    boolean keepIf(boolean likeJackson) {
      if (!likeJackson) {
        template = null;
      }
      return likeJackson;
    }
  }

  private final JsonMapping jackson;
  private final Map<Class<?>, Shortcut> shortcuts = new ConcurrentHashMap<>();

  /** Wraps a mapper that has none of the application's settings or mix-ins. */
  FlatRecordMapping(JsonMapping jackson) {
    this.jackson = jackson;
  }

  @Override
  public byte[] write(Object value) {
    var shortcut = shortcuts.computeIfAbsent(value.getClass(), Shortcut::new);
    var template = shortcut.template;
    var quick = template == null ? null : template.write(value);
    if (quick != null && shortcut.writes) {
      return quick;
    }
    var json = jackson.write(value);
    if (quick != null) {
      shortcut.writes = shortcut.keepIf(Arrays.equals(quick, json));
    }
    return json;
  }

  @Override
  public <T> @Nullable T read(byte[] json, Class<T> type, boolean allFields) {
    var shortcut = shortcuts.computeIfAbsent(type, Shortcut::new);
    var template = shortcut.template;
    var quick = template == null ? null : template.read(json);
    if (quick != null && shortcut.reads) {
      return type.cast(quick);
    }
    T value = jackson.read(json, type, allFields);
    if (template != null && quick != null && value != null) {
      shortcut.reads = shortcut.keepIf(Arrays.equals(template.write(value), json));
    }
    return value;
  }
}
