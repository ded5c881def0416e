package io.memberlist.cluster.internal.eviction;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.channel.ChannelHandler;
import io.memberlist.test.VirtualCluster;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class DebouncerTest {

  @Test
  void aRestartWhileItsTimerRunsDoesNotDoubleTheRate() {
    try (var cluster = VirtualCluster.of(1).nodes(1).started()) {
      var channel = cluster.nodes().getFirst().memberlist().channel("test", ChannelHandler.NONE);
      var runs = new ArrayList<String>();
      var debouncer =
          new Debouncer<Integer>(channel, ofMillis(250), ofMillis(1000), (it, _) -> runs.add(it));

      for (int tenth = 0; tenth < 50; tenth++) {
        debouncer.add("prices", tenth);
        if (tenth == 1) {
          debouncer.restart();
        }
        cluster.advance(ofMillis(100));
      }

      assertThat(runs).hasSize(5);
    }
  }
}
