package io.memberlist.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.interop.SoakMember.Usage;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The check for leaks, with as few samples as a run of three minutes takes. */
class SoakReportTest {

  private static List<String> growth(LongFunction<Usage> afterStep) {
    var report = new SoakReport();
    LongStream.range(0, 16).forEach(step -> report.sample("a", afterStep.apply(step)));
    return report.growth();
  }

  @Test
  void whatLeaksWithEachFaultIsNamed() {
    assertThat(growth(step -> new Usage(step << 20, 20 + step, 30 + step)))
        .map(line -> line.replaceFirst("a holds more and more (.*):.*", "$1"))
        .containsExactly("heap", "threads", "files");
  }

  @Test
  void threadsThatEndAgainAreNoLeak() {
    assertThat(growth(step -> new Usage(1, step < 12 || step == 14 ? 20 : 24, 30))).isEmpty();
  }
}
