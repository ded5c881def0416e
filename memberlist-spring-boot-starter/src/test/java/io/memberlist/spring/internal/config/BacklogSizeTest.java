package io.memberlist.spring.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.util.unit.DataSize;

class BacklogSizeTest {

  private final MockEnvironment environment = new MockEnvironment();

  private Integer inHeapOf(int megabytes) {
    return BacklogSize.unlessSet(DataSize.ofMegabytes(32), environment, (long) megabytes << 20);
  }

  @Test
  void onlyABacklogThatIsNotSetShrinksAndOnlyInASmallHeap() {
    assertThat(inHeapOf(120)).isNull();
    assertThat(inHeapOf(64)).isEqualTo(8 << 20);

    environment.setProperty("memberlist.channels.backlog-bytes", "32MB");
    assertThat(inHeapOf(64)).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"cluster-events", "requests"})
  void theLargestMessageStillFits(String feature) {
    environment.setProperty("memberlist." + feature + ".max-size", "12MB");

    assertThat(inHeapOf(64) / 4 * 3).isBetween(12 << 20, 13 << 20);
  }
}
