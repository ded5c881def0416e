package io.memberlist.spring.internal.codec;

import static io.memberlist.spring.internal.codec.JsonClusterEventCodec.read;

import io.memberlist.cluster.internal.codec.TooLargeException;
import io.memberlist.spring.internal.spi.JsonMapping;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEvent;
import org.springframework.core.ResolvableType;

/**
 * Writes the one JSON that is sent for the values of a type. That is the standard mapper's JSON,
 * called common. The application's settings decide what it may show, never its shape:
 *
 * <ol>
 *   <li>The value is written by the standard mapper, and by an exact copy of the application's.
 *   <li>If the two differ in more than names, the second is read back, and that object is sent.
 *       Hidden fields are then empty, and masks applied.
 *   <li>If that or reading the result fails or loses data, the application's own JSON is sent, not
 *       marked as common. The same holds for a {@code Node} with a serializer of the application.
 * </ol>
 *
 * <p>Once a value of a {@linkplain Plainness plain} type has passed, later ones are not read back,
 * and are written only once if the application's mapper changes nothing in them.
 */
final class JsonForm {

  /**
   * The result of a write.
   *
   * @param hides whether the application's mapper has hidden or masked something
   * @param copy what a receiver reads, if that has been tried
   */
  record Written(Payload payload, boolean hides, @Nullable Object copy) {}

  private final JsonClusterEventCodec json;
  private final Type type;
  final Plainness plainness;
  private volatile boolean proven;

  JsonForm(JsonClusterEventCodec json, ResolvableType type) {
    this.json = json;
    this.type = type.getType();
    plainness = new Plainness(json, type);
  }

  /** Writes a value. The result may take up to twice {@code maxBytes}, but nothing takes more. */
  Written write(Object value, int maxBytes) {
    if (plainness.isStandard() && proven) {
      return new Written(common(write(json.standard(), value, maxBytes)), false, null);
    }
    // The application's names may be longer than those that are sent.
    int limit = (int) Math.min(2L * maxBytes, Integer.MAX_VALUE);
    var shown = show(value, limit);
    if (shown == null) {
      return new Written(own(value, maxBytes), true, null);
    }
    var standard = json.standard();
    var body = showing().equals(standard) ? shown : attempt(() -> write(standard, value, limit));
    Written written;
    if (body == null || !(Arrays.equals(body, shown) || differOnlyInNames(body, shown))) {
      written = attempt(() -> withoutHidden(shown, limit));
      return written != null ? written : new Written(own(value, maxBytes), true, null);
    }
    if (proven) {
      return new Written(common(body), false, null);
    }
    written = attempt(() -> ifWhole(value, body, shown, false));
    proven = written != null && plainness.isPlain();
    return written != null ? written : new Written(own(value, maxBytes), false, null);
  }

  /** Returns the value as the application's mapper shows it, or null if that cannot be read. */
  @Nullable Object shownCopy(Object value) {
    return attempt(() -> readShown(write(json.exact(), value, Integer.MAX_VALUE)));
  }

  Payload own(Object value, int maxBytes) {
    return new Payload(json.name(), json.writeOwn(value, type, maxBytes), false);
  }

  private Payload common(byte[] body) {
    return new Payload(json.name(), body, true);
  }

  private JsonMapping showing() {
    return plainness.isStandard() ? json.standard() : json.exact();
  }

  private byte @Nullable [] show(Object value, int limit) {
    try {
      return write(showing(), value, limit);
    } catch (TooLargeException e) {
      throw e;
    } catch (RuntimeException _) {
      return null;
    }
  }

  private @Nullable Written withoutHidden(byte[] shown, int limit) {
    var visible = readShown(shown);
    if (visible == null) {
      return null;
    }
    // The application's mapper counts fewer nodes if it has its own serializer for them.
    int nodes = json.standard().countNodes(visible);
    return nodes > 0 && json.exact().countNodes(visible) < nodes
        ? null
        : ifWhole(visible, write(json.standard(), visible, limit), shown, true);
  }

  private @Nullable Object readShown(byte[] shown) {
    var visible = read(json.exact(), shown, type);
    return haveSameData(write(json.exact(), visible, Integer.MAX_VALUE), shown) ? visible : null;
  }

  private @Nullable Written ifWhole(Object sent, byte[] body, byte[] shown, boolean hides) {
    var copy = read(json.standard(), body, type);
    // Compare the bytes first, because an entity's equals may load a lazy field or follow a cycle.
    boolean whole =
        haveSameData(write(showing(), copy, Integer.MAX_VALUE), shown)
            || haveSameData(json.write(copy), json.write(sent))
            || sent.equals(copy);
    return whole ? new Written(common(body), hides, copy) : null;
  }

  private boolean haveSameData(byte[] one, byte[] other) {
    return Arrays.equals(one, other) || Objects.equals(data(one), data(other));
  }

  private @Nullable Object data(byte[] body) {
    var data = json.standard().read(body, Object.class);
    if (data instanceof Map<?, ?> fields
        && type instanceof Class<?> event
        && ApplicationEvent.class.isAssignableFrom(event)) {
      fields.remove("timestamp"); // Its constructor sets that anew in each copy.
    }
    return data;
  }

  /** Compares without case and separators, which is all that the usual naming strategies change. */
  private static boolean differOnlyInNames(byte[] common, byte[] shown) {
    int c = 0;
    for (byte each : shown) {
      if (c < common.length && lowerCase(each) == lowerCase(common[c])) {
        c++;
      } else if (each != '_' && each != '-' && each != '.') {
        return false;
      }
    }
    return c == common.length;
  }

  private static int lowerCase(byte ascii) {
    return ascii >= 'A' && ascii <= 'Z' ? ascii - 'A' + 'a' : ascii;
  }

  private byte[] write(JsonMapping mapper, Object value, int maxBytes) {
    return JsonClusterEventCodec.write(mapper, value, type, maxBytes);
  }

  private static <T> @Nullable T attempt(Supplier<@Nullable T> step) {
    try {
      return step.get();
    } catch (RuntimeException | StackOverflowError _) {
      return null;
    }
  }
}
