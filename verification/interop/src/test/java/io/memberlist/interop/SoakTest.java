package io.memberlist.interop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Three minutes of a {@link Soak}, or {@code -Dsoak.minutes}; {@code -Dsoak.seed} gives another
 * plan. What happened is in {@code target/soak}.
 */
@Tag("extended")
@Isolated("members that get no processor time are rightly taken for dead")
class SoakTest {

  @Test
  @Timeout(value = 1, unit = TimeUnit.DAYS)
  void everyFaultIsNoticedAndNoneInventedAndNothingGrows() throws IOException {
    Programs.prepare();
    try (var soak = new Soak(Long.getLong("soak.seed", 1), Path.of("target", "soak"))) {
      assertThat(soak.run(Duration.ofMinutes(Long.getLong("soak.minutes", 3)))).isEmpty();
    }
  }
}
