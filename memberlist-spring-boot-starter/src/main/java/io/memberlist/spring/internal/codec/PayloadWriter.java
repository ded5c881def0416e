package io.memberlist.spring.internal.codec;

import io.memberlist.cluster.internal.codec.TooLargeException;
import io.memberlist.spring.cluster.ClusterEventCodec;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;

/** Writes the events, requests or answers of one type. */
public final class PayloadWriter {

  private final ResolvableType type;
  private final ClusterEventCodec codec;

  /** Decides what may be shown, or is null if the codec alone decides. */
  private final @Nullable JsonClusterEventCodec json;

  private final ReadBackCheck check;

  /** By the class of the value, since an answer may be of a subclass. */
  private final Map<Class<?>, JsonForm> forms = new ConcurrentHashMap<>();

  private PayloadWriter(
      String subject,
      ResolvableType type,
      ClusterEventCodec codec,
      @Nullable JsonClusterEventCodec json) {
    this.type = type;
    this.codec = codec;
    this.json = json;
    check = new ReadBackCheck(subject, type.toClass());
  }

  /**
   * Creates a writer that uses the first codec that supports the class.
   *
   * @param subject what is written, for messages, such as {@code cluster event 'paid'}
   */
  public static PayloadWriter of(String subject, Class<?> type, List<ClusterEventCodec> codecs) {
    for (var codec : codecs) {
      if (codec.supports(type)) {
        var json = codec instanceof JsonClusterEventCodec itself ? itself : null;
        return new PayloadWriter(subject, ResolvableType.forClass(type), codec, json);
      }
    }
    throw new IllegalArgumentException(
        "no ClusterEventCodec can write "
            + type.getName()
            + "; use a record of plain values, or add Jackson or a ClusterEventCodec bean");
  }

  /**
   * Creates a writer for a plain value or a collection. Applications with and without Jackson
   * exchange those, so the record codec writes what the application's mapper shows of them.
   */
  public static PayloadWriter ofValue(
      String subject, ResolvableType type, List<ClusterEventCodec> codecs) {
    var json =
        codecs.stream()
            .filter(JsonClusterEventCodec.class::isInstance)
            .map(JsonClusterEventCodec.class::cast)
            .findFirst();
    return new PayloadWriter(subject, type, new RecordClusterEventCodec(), json.orElse(null));
  }

  /**
   * Writes a value.
   *
   * @throws TooLargeException if the body would take more than {@code maxBytes}
   * @throws IllegalArgumentException if the receivers would get a different value
   */
  public Payload write(Object value, int maxBytes) {
    if (codec instanceof RecordClusterEventCodec records) {
      return writeRecords(records, value, maxBytes);
    }
    if (json == null) {
      return new Payload(
          codec.name(), TooLargeException.check(codec.write(value), maxBytes), false);
    }
    var form = forms.get(value.getClass());
    if (form == null) {
      form = new JsonForm(json, ResolvableType.forType(value.getClass()));
      forms.put(value.getClass(), form);
    }
    var written = form.write(value, maxBytes);
    TooLargeException.check(written.payload().body(), maxBytes);
    check.check(json, value, written, form.plainness.isPlain());
    return written.payload();
  }

  private Payload writeRecords(RecordClusterEventCodec records, Object value, int maxBytes) {
    var body = BoundedBytes.of(maxBytes, out -> records.write(value, out));
    var mappers = json;
    if (mappers != null) {
      var form = forms.computeIfAbsent(type.toClass(), any -> new JsonForm(mappers, type));
      if (!form.plainness.isStandard() || form.plainness.isMasked()) {
        var visible = form.shownCopy(value);
        if (visible == null) {
          return form.own(value, maxBytes);
        }
        body = BoundedBytes.of(maxBytes, out -> records.write(visible, out));
      }
    }
    return new Payload(records.name(), body, false);
  }
}
