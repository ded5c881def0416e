package io.memberlist.spring.internal.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.channel.Gap;
import io.memberlist.cluster.internal.CodeRun.Runners;
import io.memberlist.spring.cluster.ReceivedClusterEvent;
import io.memberlist.spring.internal.telemetry.Traces;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class EventListenersTest {

  private final List<Boolean> delivering = new ArrayList<>();
  private final EventListeners listeners =
      new EventListeners(
          this, this::hear, new ClusterEventCounts(), Traces.OFF, new AtomicReference<>());

  private void hear(Object event) {
    delivering.add(listeners.isDelivering());
  }

  /** Otherwise a listener that calls {@code awaitRoom} would wait for itself. */
  @Test
  void theListenersOfBothFormsOfAnEventAndOfAGapCountAsDelivering() {
    var received = new ReceivedClusterEvent<>("paid", "a", "1", Instant.EPOCH, false);

    listeners.deliver(received, Runners.ALL, Traces.NO_TRACE);
    listeners.missed("a", Gap.Cause.DROPPED);

    assertThat(delivering).containsExactly(true, true, true);
    assertThat(listeners.isDelivering()).isFalse();
  }
}
