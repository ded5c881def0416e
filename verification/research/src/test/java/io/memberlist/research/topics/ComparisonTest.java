package io.memberlist.research.topics;

import static io.memberlist.research.topics.Contender.CHANNEL;
import static io.memberlist.research.topics.Contender.JGROUPS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ComparisonTest {

  @Test
  void eachContenderRunsThreeTimesInAlternatingOrder() throws Exception {
    var order = new ArrayList<Contender>();

    Comparison.run(
        List.of(CHANNEL, JGROUPS),
        (contender, pass) -> {
          order.add(contender);
          return Map.of();
        });

    assertThat(order).containsExactly(CHANNEL, JGROUPS, JGROUPS, CHANNEL, CHANNEL, JGROUPS);
  }

  @Test
  void theRangeOfARatioPairsTheExtremes() throws Exception {
    assertThat(cells(List.of(161e3, 90.4e3, 123e3), List.of(100e3, 120e3, 80e3)))
        .isEqualTo("120,000 (90,000–160,000) | 100,000 (80,000–120,000) | 1.2 (0.75–2.0)");
  }

  @Test
  void aRangeThatRoundsToOneValueIsLeftOut() throws Exception {
    assertThat(cells(List.of(0.499, 0.5, 0.501), List.of(0.5, 0.5, 0.5)))
        .isEqualTo("0.50 | 0.50 | 1.0");
  }

  private static String cells(List<Double> ours, List<Double> theirs) throws Exception {
    return Comparison.run(
            List.of(CHANNEL, JGROUPS),
            (contender, pass) -> Map.of("rate", (contender == CHANNEL ? ours : theirs).get(pass)))
        .cells("rate", CHANNEL, JGROUPS);
  }
}
