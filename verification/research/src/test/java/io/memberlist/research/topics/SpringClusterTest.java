package io.memberlist.research.topics;

import static io.memberlist.research.topics.SpringCluster.TEXT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.research.topics.SpringCluster.Listening;
import io.memberlist.research.topics.SpringCluster.PriceChanged;
import io.memberlist.research.topics.SpringCluster.PricesChanged;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SpringClusterTest {

  private final Subscribers subscribers = new Subscribers();
  private final Listening receiver = new Listening();

  @BeforeEach
  void subscribe() {
    receiver.subscribe(subscribers, true);
  }

  @Test
  void copiesOfBothKindsOfEventCount() {
    var copy = String.valueOf(TEXT.toCharArray());

    receiver.changed(new PriceChanged(0, copy));
    receiver.changed(new PricesChanged(1, List.of(copy)));

    assertThat(subscribers.receivedByAll()).isEqualTo(2);
  }

  @Test
  void anEventThatWasNotSerializedFailsTheTrial() {
    receiver.changed(new PriceChanged(0, TEXT));

    assertThatThrownBy(() -> subscribers.awaitReceived(1)).hasMessageContaining("not serialized");
  }

  @Test
  void anEmptyListFailsTheTrial() {
    receiver.changed(new PricesChanged(0, List.of()));

    assertThatThrownBy(() -> subscribers.awaitReceived(1)).hasMessageContaining("lost its text");
  }
}
