package io.memberlist.research.experiment.paper;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.research.experiment.Point;
import io.memberlist.simulator.Variant;
import java.util.EnumMap;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LifeguardEffectTest {

  /** The hardest situation of E4 for Lifeguard: 16 of 128 are blocked for 16 s again and again. */
  @Tag("extended")
  @Test
  void withTheAdditionsBlockedMembersBuryHardlyAnybody() {
    var blocked =
        Point.of(128, 1)
            .withAlpha(4)
            .with(LifeguardEffect.INTERVAL + "; off", 16, "16384 ms; 256 ms");
    var wrong = new EnumMap<Variant, Double>(Variant.class);

    for (var variant : List.of(Variant.COMPAT, Variant.IMPROVED)) {
      for (long seed = 1; seed <= 3; seed++) {
        var run = new LifeguardEffect().run(blocked, variant, seed);
        wrong.merge(variant, run.value(LifeguardEffect.FP), Double::sum);
      }
    }

    assertThat(wrong.get(Variant.IMPROVED)).isLessThan(wrong.get(Variant.COMPAT) / 10);
  }
}
