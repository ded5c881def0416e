package io.memberlist.spring.internal.telemetry;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Propagates a trace from the sender of a message to its handler. It creates observations, which
 * Micrometer Tracing turns into spans and headers. Without a tracer, or outside a trace, it does
 * nothing.
 */
public final class Traces {

  /** The encoded headers of a message that has no trace. */
  public static final byte[] NO_TRACE = {};

  /** Creates no observations, so tracing is off. */
  public static final Traces OFF = new Traces(() -> ObservationRegistry.NOOP, () -> false);

  /** The size limit for the encoded trace headers. If they exceed it, none are sent. */
  static final int MAX_BYTES = 8192;

  private static final String TRACER = "io.micrometer.tracing.Tracer";

  /** A kind of message, with the names of its sending and receiving observations. */
  public enum Message {
    EVENT("memberlist.event", "publish", Kind.PRODUCER, "listen", Kind.CONSUMER),
    REQUEST("memberlist.request", "ask", Kind.CLIENT, "answer", Kind.SERVER);

    private final String prefix;
    private final String sending;
    private final Kind sender;
    private final String receiving;
    private final Kind receiver;

    Message(String prefix, String sending, Kind sender, String receiving, Kind receiver) {
      this.prefix = prefix;
      this.sending = sending;
      this.sender = sender;
      this.receiving = receiving;
      this.receiver = receiver;
    }
  }

  /** A started observation, which the caller stops, and the headers to send. */
  public record Sending(Observation observation, byte[] trace) {
    private static final Sending NONE = new Sending(Observation.NOOP, NO_TRACE);
  }

  private final Supplier<ObservationRegistry> registry;
  private final BooleanSupplier inSpan;

  /**
   * Creates an instance.
   *
   * @param registry supplies the observation registry, which is the no-op one if tracing is off
   * @param inSpan whether the calling thread has a current span, even without an observation
   */
  public Traces(Supplier<ObservationRegistry> registry, BooleanSupplier inSpan) {
    this.registry = registry;
    this.inSpan = inSpan;
  }

  /**
   * Creates an instance that looks up the tracer and the observation registry only at the first
   * message, because the registry may depend on the node.
   */
  public static Traces of(ApplicationContext context) {
    if (!ClassUtils.isPresent(TRACER, context.getClassLoader())) {
      return OFF;
    }
    var type = ClassUtils.resolveClassName(TRACER, context.getClassLoader());
    var currentSpan = ReflectionUtils.findMethod(type, "currentSpan");
    Supplier<Optional<Object>> tracer =
        SingletonSupplier.of(
            () -> Optional.<Object>ofNullable(context.getBeanProvider(type).getIfUnique()));
    return new Traces(
        SingletonSupplier.of(() ->
            tracer.get().isEmpty()
                ? ObservationRegistry.NOOP
                : context
                    .getBeanProvider(ObservationRegistry.class)
                    .getIfUnique(() -> ObservationRegistry.NOOP)),
        () ->
            currentSpan != null
                && tracer
                    .get()
                    .map(bean -> ReflectionUtils.invokeMethod(currentSpan, bean))
                    .isPresent());
  }

  /**
   * Starts the observation for an outgoing message, and encodes its trace headers.
   *
   * @param parent the observation of a reactive caller, or null to use the thread's current one
   */
  public Sending send(Message message, String type, @Nullable Observation parent) {
    var observations = registry.get();
    if (observations.isNoop()
        || (parent == null
            && observations.getCurrentObservation() == null
            && !inSpan.getAsBoolean())) {
      return Sending.NONE;
    }
    var headers = new LinkedHashMap<String, String>();
    var context =
        new SenderContext<Map<String, String>>(
            (carrier, key, value) -> headers.put(key, value), message.sender);
    context.setCarrier(headers);
    var observation = observation(message, message.sending, type, context);
    if (parent != null) {
      observation.parentObservation(parent);
    }
    observation.start();
    return new Sending(observation, encode(headers));
  }

  /** Starts the observation for handling a received message. The caller must stop it. */
  public Observation receive(Message message, String type, byte[] trace) {
    if (trace.length == 0 || trace.length > MAX_BYTES || registry.get().isNoop()) {
      return Observation.NOOP;
    }
    var context = new ReceiverContext<Map<String, String>>(Map::get, message.receiver);
    context.setCarrier(decode(trace));
    return observation(message, message.receiving, type, context).start();
  }

  private Observation observation(
      Message message, String action, String type, Observation.Context context) {
    return Observation.createNotStarted(
            message.prefix + "." + action, () -> context, registry.get())
        .contextualName(action + " " + type)
        .lowCardinalityKeyValue("type", type);
  }

  /** Encodes each header as a name line and a value line. Newlines in values become spaces. */
  private static byte[] encode(Map<String, String> headers) {
    var text = new StringBuilder();
    headers.forEach((name, value) ->
        text.append(name)
            .append('\n')
            .append(String.valueOf(value).replace('\n', ' '))
            .append('\n'));
    var bytes = text.toString().getBytes(UTF_8);
    return bytes.length > MAX_BYTES ? NO_TRACE : bytes;
  }

  private static Map<String, String> decode(byte[] trace) {
    var lines = new String(trace, UTF_8).split("\n", -1);
    var headers = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
    for (int i = 0; i + 1 < lines.length; i += 2) {
      headers.put(lines[i], lines[i + 1]);
    }
    return headers;
  }
}
