package io.memberlist.spring.internal.codec;

import static io.memberlist.spring.internal.codec.Application.SNAKE_CASE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/**
 * The CPU time of writing a payload, for each 50 kB, as a multiple of what Jackson alone takes to
 * write 50 kB. The cases take turns, and the median of the rounds' ratios counts.
 */
class PayloadBenchmark {

  private static final int WARM_UPS = 25;
  private static final int ROUNDS = 21;
  private static final int CALLS = 20;
  private static final int LINES = 1000;
  private static final String TEXT = "some text of thirty characters";

  record Line(long lineId, String text) {}

  record Lines(List<Line> lines) {}

  record Annotated(@JsonProperty("all") List<Line> lines) {}

  public static class Bean {
    public long lineId;
    public String text = TEXT;
  }

  record Beans(List<Bean> lines) {}

  record BeanSet(HashSet<Bean> lines) {}

  private static List<Bean> beans(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> {
          var bean = new Bean();
          bean.lineId = i;
          return bean;
        })
        .toList();
  }

  private record Case(Callable<?> write, int size) {
    static Case of(Application application, Object value, int size) {
      var writer = application.writer(value.getClass());
      return new Case(() -> writer.write(value, Integer.MAX_VALUE), size);
    }

    double nanos() throws Exception {
      var threads = ManagementFactory.getThreadMXBean();
      long start = threads.getCurrentThreadCpuTime();
      for (int i = 0; i < CALLS / size; i++) {
        var unused = write.call();
      }
      return threads.getCurrentThreadCpuTime() - start;
    }
  }

  @Test
  void aPlainRecordIsOnlyWrittenAndASetCostsNoMoreThanItsSize() throws Exception {
    var lines = IntStream.range(0, LINES).mapToObj(i -> new Line(i, TEXT)).toList();
    var mapper = new JsonMapper();
    var jackson = new Case(() -> mapper.writeValueAsBytes(new Lines(lines)), 1);
    var usual = Application.with();
    var cases = new LinkedHashMap<String, Case>();
    cases.put("plain records", Case.of(usual, new Lines(lines), 1));
    cases.put("annotated records", Case.of(usual, new Annotated(lines), 1));
    cases.put("beans", Case.of(usual, new Beans(beans(LINES)), 1));
    cases.put(
        "beans in snake case", Case.of(Application.with(SNAKE_CASE), new Beans(beans(LINES)), 1));
    cases.put("a set", Case.of(usual, new BeanSet(new HashSet<>(beans(LINES))), 1));
    cases.put("a large set", Case.of(usual, new BeanSet(new HashSet<>(beans(10 * LINES))), 10));

    var rounds = new LinkedHashMap<String, DoubleStream.Builder>();
    for (int round = -WARM_UPS; round < ROUNDS; round++) {
      for (var each : cases.entrySet()) {
        double ratio = each.getValue().nanos() / jackson.nanos();
        if (round >= 0) {
          rounds.computeIfAbsent(each.getKey(), _ -> DoubleStream.builder()).add(ratio);
        }
      }
      LockSupport.parkNanos(Duration.ofMillis(round < 0 ? 200 : 0).toNanos()); // for the compiler
    }

    var medians = new LinkedHashMap<String, Double>();
    rounds.forEach((name, all) -> medians.put(name, all.build().sorted().toArray()[ROUNDS / 2]));
    medians.forEach((name, ratio) -> System.out.printf("%s: %.2f%n", name, ratio));
    assertThat(medians.get("plain records")).isLessThan(1.3);
    assertThat(medians.get("a large set")).isLessThan(2 * medians.get("a set"));
  }
}
