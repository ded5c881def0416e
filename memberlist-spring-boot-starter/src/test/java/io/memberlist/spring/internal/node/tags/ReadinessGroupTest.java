package io.memberlist.spring.internal.node.tags;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.internal.spi.GroupStatus;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** The test takes the place of the group's thread, and makes its checks in virtual time. */
@ExtendWith(OutputCaptureExtension.class)
class ReadinessGroupTest {

  /** A monotonic clock may begin anywhere, so this one overflows during the tests. */
  private static final long START_NANOS = Long.MAX_VALUE - Duration.ofSeconds(2).toNanos();

  private Duration interval = Duration.ofSeconds(1);
  private Duration checkTime = Duration.ZERO;
  private Duration elapsed = Duration.ZERO;
  private String status;

  private final ReadinessGroup group =
      new ReadinessGroup(
          () -> {
            elapsed = elapsed.plus(checkTime);
            return new GroupStatus(status, status.equals("UP") ? 200 : 503);
          },
          () -> interval,
          () -> {},
          Thread::new,
          () -> START_NANOS + elapsed.toNanos());

  @ParameterizedTest
  @ValueSource(strings = {"DOWN", "OUT_OF_SERVICE", "FATAL"})
  void aGroupThatComesUpSoonIsNotLoggedButGetsNoCallsUntilThen(String first, CapturedOutput log) {
    check(first, 4);
    assertThat(group.isUp()).isFalse();

    check("UP", 1);

    assertThat(group.isUp()).isTrue();
    assertThat(lines(log)).isEmpty();
  }

  @ParameterizedTest(name = "every {0} ms, a check of {1} ms is logged after {2} ms")
  @CsvSource({"1000, 0, 4000", "20, 0, 4980", "30000, 0, 0", "1000, 6000, 6000"})
  void aGroupThatStaysDownIsLoggedOnceWithinSeconds(
      long intervalMillis, long checkMillis, long loggedMillis, CapturedOutput log) {
    interval = Duration.ofMillis(intervalMillis);
    checkTime = Duration.ofMillis(checkMillis);

    for (int i = 0; i < 1000 && lines(log).isEmpty(); i++) {
      check("DOWN", 1);
    }
    assertThat(elapsed.minus(interval)).hasMillis(loggedMillis);

    check("DOWN", 100);
    assertThat(lines(log)).singleElement().asString().contains("WARN", "is DOWN");
  }

  @Test
  void aGroupThatGoesDownIsLoggedAtOnceEvenInTheFirstSeconds(CapturedOutput log) {
    check("UP", 1);

    check("DOWN", 1);

    assertThat(lines(log)).singleElement().asString().contains("WARN", "is DOWN");
  }

  @Test
  void eachOutageIsLoggedWithItsEnd(CapturedOutput log) {
    check("DOWN", 10);
    check("UP", 10);
    check("DOWN", 1);
    check("UP", 1);

    assertThat(lines(log))
        .map(line -> line.replaceAll(".*group is (DOWN|UP again).*", "$1"))
        .containsExactly("DOWN", "UP again", "DOWN", "UP again");
  }

  private void check(String found, int times) {
    status = found;
    for (int i = 0; i < times; i++) {
      group.check();
      elapsed = elapsed.plus(interval);
    }
  }

  private static List<String> lines(CapturedOutput log) {
    return log.getAll().lines().filter(line -> line.contains("The readiness group is")).toList();
  }
}
