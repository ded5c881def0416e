package io.memberlist.spring.internal.codec;

import io.memberlist.cluster.internal.codec.UnreadableException;
import io.memberlist.spring.cluster.ClusterEventCodec;
import io.memberlist.spring.internal.spi.JsonFailure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.core.ResolvableType;

/** Reads the events, requests or answers of one type, with the codec that the sender names. */
public final class PayloadReader {

  private final ResolvableType type;
  private final Map<String, ClusterEventCodec> codecs = new HashMap<>();

  public PayloadReader(ResolvableType type, List<ClusterEventCodec> all) {
    this.type = type;
    all.stream().filter(this::reads).forEach(each -> codecs.putIfAbsent(each.name(), each));
  }

  /** An application's codec is given only a class, so it cannot read a type with arguments. */
  private boolean reads(ClusterEventCodec codec) {
    if (codec instanceof RecordClusterEventCodec records) {
      return records.supportsValue(type);
    }
    return codec instanceof JsonClusterEventCodec
        || (type.getType() instanceof Class<?> raw && codec.supports(raw));
  }

  /**
   * Reads a value.
   *
   * @throws UnreadableException if the payload is no value of the type
   */
  public Object read(Payload payload) {
    var codec = codecs.get(payload.codec());
    if (codec == null) {
      throw new UnreadableException("codec '" + payload.codec() + "' is not available");
    }
    try {
      if (codec instanceof JsonClusterEventCodec json) {
        return json.read(payload, type.getType());
      }
      return codec instanceof RecordClusterEventCodec records
          ? records.readValue(payload.body(), type)
          : codec.read(payload.body(), type.toClass());
    } catch (JsonFailure e) {
      throw new UnreadableException(String.valueOf(e.getMessage()));
    } catch (Exception | Error e) {
      throw UnreadableException.of(e);
    }
  }
}
