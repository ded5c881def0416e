package io.memberlist.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.NoSeedReachableException;
import io.memberlist.metrics.Metric;
import io.memberlist.metrics.Statistics;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Gives the manual's alerts to Prometheus's own tool. */
class AlertRulesTest {

  private static final String RULES = "prometheus-alerts.yml";

  @RegisterExtension final Shell shell = new Shell();
  @TempDir private Path folder;

  @BeforeEach
  void copyTheRules() throws IOException {
    Externals.PROMTOOL.require();
    Files.copy(Readme.ROOT.resolve("docs").resolve(RULES), folder.resolve(RULES));
  }

  @Test
  void theRulesAreValid() {
    assertThat(shell.run(folder, "promtool check rules " + RULES)).contains("SUCCESS");
  }

  @Test
  void eachAlertFiresWhenItShouldAndOnlyThen() throws IOException {
    assertPasses(
        Files.readString(
            Readme.ROOT.resolve("verification/interop/src/test/resources/alert-cases.yml")));
  }

  /** The series are those of a real node that has just refused the newcomer. */
  @ParameterizedTest
  @CsvSource({
    "prod, , test, ",
    "prod, , '', ",
    "'', , test, ",
    "'', 0123456789abcdef, '', fedcba9876543210",
    "'', 0123456789abcdef, '', ",
    "'', , '', fedcba9876543210"
  })
  void aNewcomerWithADifferentLabelOrKeyRaisesTheAlert(
      String label, String key, String otherLabel, String otherKey) throws IOException {
    try (var seed = node("seed", label, key);
        var newcomer = node("newcomer", otherLabel, otherKey)) {
      assertThatThrownBy(() -> newcomer.join(List.of(seed.localNode().addressText())))
          .isInstanceOf(NoSeedReachableException.class);
      var statistics = seed.statistics();
      Await.until(
          () -> "the seed counts the refusal",
          Shell.LIMIT,
          () ->
              Arrays.stream(Metric.values())
                  .filter(metric -> metric.meter().equals("memberlist.streams.refused"))
                  .anyMatch(metric -> statistics.get(metric) > 0));

      assertPasses(
          """
          rule_files: [%s]
          tests:
            - interval: 1m
              input_series: [%s]
              promql_expr_test:
                - expr: count by (alertname) (ALERTS{alertstate="firing"})
                  eval_time: 1m
                  exp_samples: [{labels: '{alertname="MemberlistLabelOrKeyDiffers"}', value: 1}]
          """
              .formatted(RULES, series(statistics)));
    }
  }

  private static Memberlist node(String name, String label, String key) {
    var config = Config.lan().name(name).bindAddr("127.0.0.1").bindPort(0).label(label);
    if (key != null) {
      config.secretKey(key.getBytes(StandardCharsets.US_ASCII));
    }
    return Memberlist.create(config.build());
  }

  /** Returns the tagged counters as promtool's input, rising from 0 to their present values. */
  private static String series(Statistics statistics) {
    return Arrays.stream(Metric.values())
        .filter(metric -> metric.kind() == Metric.Kind.COUNTER && metric.tag() != null)
        .map(metric ->
            "{series: '%s_total{%s=\"%s\"}', values: 0 %s}"
                .formatted(
                    metric.meter().replace('.', '_'),
                    metric.tag(),
                    metric.tagValue(),
                    statistics.get(metric)))
        .collect(Collectors.joining(", "));
  }

  private void assertPasses(String cases) throws IOException {
    Files.writeString(folder.resolve("cases.yml"), cases);

    assertThat(shell.run(folder, "promtool test rules cases.yml")).as(cases).contains("SUCCESS");
  }
}
