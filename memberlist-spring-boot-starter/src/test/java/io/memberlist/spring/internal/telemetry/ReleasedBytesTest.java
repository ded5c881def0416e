package io.memberlist.spring.internal.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.internal.telemetry.Traces.Message;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/**
 * The headers of a trace as the release writes them, for events and requests. Members exchange them
 * during an upgrade, so a new format adds a sample and changes none.
 */
class ReleasedBytesTest {

  private static final HexFormat HEX = HexFormat.of();
  private static final String HEADERS =
      "7472616365706172656e740a30302d312d322d30310a626167676167650a613d620a";

  private final ObservationRegistry registry = ObservationRegistry.create();
  private final Traces traces = new Traces(() -> registry, () -> true);

  ReleasedBytesTest() {
    registry.observationConfig().observationHandler(ReleasedBytesTest::addHeaders);
  }

  private static boolean addHeaders(Observation.Context context) {
    if (context instanceof SenderContext<?> sender) {
      sender.getSetter().set(null, "traceparent", "00-1-2-01");
      sender.getSetter().set(null, "baggage", "a=b");
    }
    return false;
  }

  private static <C> String header(ReceiverContext<C> context, String name) {
    return context.getGetter().get(context.getCarrier(), name);
  }

  @Test
  void twoHeaders() {
    assertThat(HEX.formatHex(traces.send(Message.EVENT, "placed", null).trace()))
        .isEqualTo(HEADERS);

    var received = traces.receive(Message.EVENT, "placed", HEX.parseHex(HEADERS));
    var context = (ReceiverContext<?>) received.getContext();
    assertThat(header(context, "traceparent")).isEqualTo("00-1-2-01");
    assertThat(header(context, "baggage")).isEqualTo("a=b");
  }
}
