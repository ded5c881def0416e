package io.memberlist.spring.internal.events;

import static io.memberlist.spring.internal.events.EventMember.note;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.internal.telemetry.Traces;
import io.memberlist.test.VirtualCluster;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.util.context.Context;

/** A handler stands in for Micrometer Tracing, which propagates through the same contexts. */
class EventTracesTest {

  private final VirtualCluster cluster = VirtualCluster.of(1).nodes(2).joined();
  private final ObservationRegistry registry = ObservationRegistry.create();
  private final List<String> started = new ArrayList<>();
  private final List<String> inListeners = new ArrayList<>();

  @BeforeEach
  void propagate() {
    registry
        .observationConfig()
        .observationHandler(
            new ObservationHandler<>() {
              @Override
              public boolean supportsContext(Observation.Context context) {
                return true;
              }

              @Override
              public void onStart(Observation.Context context) {
                started.add(context.getName());
                if (context instanceof SenderContext<?> sender) {
                  inject(sender, context.getParentObservation().getContextView().getName());
                } else if (context instanceof ReceiverContext<?> receiver) {
                  context.put("trace", extract(receiver));
                }
              }
            });
  }

  private static <C> void inject(SenderContext<C> context, String trace) {
    context.getSetter().set(context.getCarrier(), "traceparent", trace);
  }

  private static <C> String extract(ReceiverContext<C> context) {
    return context.getGetter().get(context.getCarrier(), "traceparent");
  }

  @AfterEach
  void end() {
    cluster.close();
  }

  private EventMember member(int number) {
    var member =
        new EventMember(cluster.node(number).memberlist(), new Traces(() -> registry, () -> false));
    member.listener =
        note -> {
          var current = registry.getCurrentObservation();
          inListeners.add(current == null ? "none" : current.getContext().get("trace"));
        };
    return member;
  }

  @Test
  void theTraceGoesOnInAllListenersAndNothingIsObservedOutsideOne() {
    var a = member(1);
    member(2);

    a.events.publish(note(1));
    cluster.advance(ofSeconds(1));
    assertThat(started).isEmpty();

    Observation.createNotStarted("order", registry).observe(() -> a.events.publish(note(2)));
    cluster.advance(ofSeconds(1));
    var reactive = Observation.start("reactive", registry);
    a.events
        .reactive()
        .publish(note(3))
        .contextWrite(Context.of("micrometer.observation", reactive))
        .block();
    cluster.advance(ofSeconds(1));

    assertThat(inListeners)
        .containsExactly("none", "none", "order", "order", "reactive", "reactive");
  }

  @Test
  void aTraceOnlyAppendsToTheReleasedFormat() {
    var plain = new EventMessage(new UUID(1, 2), 3, "", "note", "json", new byte[] {4}, false);

    assertThat(plain.withTrace(new byte[] {5}).encode())
        .startsWith(plain.encode())
        .endsWith(0, 1, 5);
  }
}
