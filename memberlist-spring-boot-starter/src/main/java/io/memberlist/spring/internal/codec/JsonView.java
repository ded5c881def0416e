package io.memberlist.spring.internal.codec;

import io.memberlist.spring.internal.spi.JsonMapping;
import io.memberlist.spring.internal.spi.Layout;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** What one mapper of the application shows of a value, without its formats. */
final class JsonView {

  /** Hides only what annotations hide, and writes the form that all applications read. */
  final JsonMapping common;

  /** Hides what the application's mapper hides. */
  final JsonMapping exact;

  /** By class, or by a class and the member that holds it. */
  private final Map<Object, Shape> shapes = new ConcurrentHashMap<>();

  JsonView(JsonMapping common, JsonMapping exact) {
    this.common = common;
    this.exact = exact;
  }

  Shape shapeOf(Class<?> type, Layout.@Nullable Property holder) {
    Object key = holder == null ? type : List.of(type, holder.member());
    return shapes.computeIfAbsent(key, _ -> Shape.of(type, exact.layout(type, holder)));
  }

  byte[] show(@Nullable Object value) {
    return value == null
        ? new byte[] {'n', 'u', 'l', 'l'}
        : JsonClusterEventCodec.write(exact, value, value.getClass(), Integer.MAX_VALUE);
  }

  boolean showsAlike(@Nullable Object one, @Nullable Object other) {
    var first = show(one);
    var second = show(other);
    return Arrays.equals(first, second) || Objects.equals(dataOf(first), dataOf(second));
  }

  /** Reads JSON as maps, lists and simple values. */
  @Nullable Object dataOf(byte[] json) {
    return common.read(json, Object.class);
  }
}
