package io.memberlist.spring.internal.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.memberlist.Config;
import io.memberlist.ConfigException.Violation;
import io.memberlist.Keyring;
import io.memberlist.spring.internal.config.checks.InvalidMemberlistKeyException;
import io.memberlist.spring.internal.config.checks.InvalidMemberlistPropertyException;
import io.memberlist.spring.internal.node.Nodes;
import io.memberlist.spring.internal.node.events.MemberlistEventPublisher;
import io.memberlist.spring.internal.node.join.Seeds;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Settings as people type them, and as files and variables hand them on. */
@Tag("sockets")
class TypedSettingsTest {

  private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";

  private final ApplicationContextRunner runner =
      Nodes.runner().withPropertyValues("memberlist.auto-startup=false");

  private static List<Violation> violations(ApplicationContextRunner runner) {
    var found = new ArrayList<Violation>();
    runner.run(context -> {
      assertThat(context.getStartupFailure())
          .rootCause()
          .isInstanceOf(InvalidMemberlistPropertyException.class);
      var cause = context.getStartupFailure();
      while (!(cause instanceof InvalidMemberlistPropertyException invalid)) {
        cause = cause.getCause();
      }
      found.addAll(invalid.getViolations());
    });
    return found;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a:7946,b:7946,",
        "a:7946, ,b:7946",
        "a:7946\nb:7946\n",
        "a:7946 b:7946",
        "a:7946;b:7946",
        "\"a:7946,b:7946\""
      })
  void seedsMayHaveAnythingBetweenThem(String text) {
    runner
        .withPropertyValues("memberlist.join.seeds=" + text)
        .run(context ->
            assertThat(context.getBean(Seeds.class).get()).containsExactly("a:7946", "b:7946"));
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void aMalformedSeedAmongGoodOnesIsSkippedWithOneWarning(CapturedOutput output) {
    runner
        .withPropertyValues("memberlist.join.seeds=a:7946,127.0.0.1:79460,b:7946")
        .run(context -> {
          assertThat(context.getBean(Seeds.class).get()).containsExactly("a:7946", "b:7946");
          assertThat(context.getBean(Seeds.class).configured()).containsExactly("a:7946", "b:7946");
          assertThat(output.getAll())
              .containsOnlyOnce(
                  "Ignoring the seed memberlist.join.seeds[1] = 127.0.0.1:79460, which has no port within 0..65535");
        });
  }

  @Test
  void theStartFailsIfEverySeedIsMalformed() {
    assertThat(
            violations(
                runner.withPropertyValues("memberlist.join.seeds=127.0.0.1:79460,host:x ::1:7946")))
        .extracting(Violation::field, Violation::value)
        .containsExactly(
            tuple("memberlist.join.seeds[0]", "127.0.0.1:79460"),
            tuple("memberlist.join.seeds[1]", "host:x"),
            tuple("memberlist.join.seeds[1]", "::1:7946"));
  }

  @Test
  void whatNobodySeesMakesNoOtherNameLabelOrAddress() {
    runner
        .withPropertyValues(
            "memberlist.name=\ufefforders-1 ",
            "memberlist.label=prod\r\n",
            "memberlist.bind-addr=[::1]",
            "memberlist.advertise-addr=\"10.0.0.7\"",
            "memberlist.cidrs-allowed=10.0.0.0/8; fd00::/8,")
        .run(context -> {
          var config = context.getBean(Config.class);
          assertThat(config.name()).isEqualTo("orders-1");
          assertThat(config.label()).isEqualTo("prod");
          assertThat(config.bindAddr()).isEqualTo("::1");
          assertThat(config.advertiseAddr()).isEqualTo("10.0.0.7");
          assertThat(config.cidrsAllowed()).containsExactly("10.0.0.0/8", "fd00::/8");
        });
  }

  /** As Docker Compose makes of {@code MEMBERLIST_LABEL: ${LABEL:-}}. */
  @Test
  void variablesWithoutAValueLeaveTheDefault() {
    runner
        .withPropertyValues(
            "memberlist.bind-addr=",
            "memberlist.trusted-network=true",
            "memberlist.advertise-addr=",
            "memberlist.advertise-port=",
            "memberlist.advertise-network=",
            "memberlist.label=",
            "memberlist.preset=",
            "memberlist.cidrs-allowed=",
            "memberlist.join.seeds=",
            "memberlist.join.timeout=",
            "memberlist.rejoin.peers-file=")
        .run(context -> {
          var config = context.getBean(Config.class);
          assertThat(config.bindAddr()).isEqualTo("0.0.0.0");
          assertThat(config.advertiseAddr()).isNull();
          assertThat(context.getBean(Seeds.class).get()).isEmpty();
        });
  }

  @Test
  void aLabelOfTwoLinesIsRefused() {
    assertThat(violations(runner.withPropertyValues("memberlist.label=prod\neu")))
        .containsExactly(
            new Violation("memberlist.label", "(hidden)", "must not contain control characters"));
  }

  @ParameterizedTest
  @CsvSource({
    "memberlist.secret-key, ''",
    "memberlist.secret-key, ' '",
    "memberlist.secret-key, ${UNSET_GOSSIP_KEY:}",
    "memberlist.secret-key, '\"\"'",
    "memberlist.encryption.keys, ''",
    "memberlist.encryption.keyring-file, ''"
  })
  void anEmptySecretNeverMeansNoEncryption(String property, String value) {
    runner
        .withPropertyValues(property + "=" + value)
        .run(context ->
            assertThat(context.getStartupFailure())
                .rootCause()
                .isInstanceOf(InvalidMemberlistKeyException.class)
                .hasMessage(
                    "The encryption key in '%s' is not valid: it is set but empty. Remove it to disable encryption."
                        .formatted(property)));
  }

  @Test
  void anEmptySecretIsHarmlessWhereThereIsAnotherKey() {
    var withEmpty = runner.withPropertyValues("memberlist.secret-key=");

    withEmpty
        .withPropertyValues("memberlist.encryption.keys=" + KEY)
        .run(context -> assertThat(context.getBean(Config.class).keyring().size()).isEqualTo(1));
    withEmpty
        .withBean(Keyring.class, () -> Keyring.of(new byte[16]))
        .run(context -> assertThat(context.getBean(Config.class).keyring().size()).isEqualTo(1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\ufeff" + KEY + "\r\n", "'" + KEY + "'", "MDEyMzQ1Njc4OWFiY2RlZg"})
  void aKeyIsReadAsItIsKept(String text) {
    runner
        .withPropertyValues("memberlist.secret-key=" + text)
        .run(context ->
            assertThat(context.getBean(Config.class).keyring().keys())
                .containsExactly(Keyring.parseKey(KEY)));
  }

  @Test
  void keysMayBeOneALine() {
    runner
        .withPropertyValues("memberlist.encryption.keys=" + KEY + "\nZmVkY2JhOTg3NjU0MzIxMA==\n")
        .run(context -> assertThat(context.getBean(Config.class).keyring().size()).isEqualTo(2));
  }

  @ParameterizedTest
  @CsvSource({
    "true, true",
    "TRUE, true",
    "yes, true",
    "on, true",
    "1, true",
    "false, false",
    "no, false",
    "off, false",
    "0, false"
  })
  void aSwitchTakesWhatBootTakesForABoolean(String text, boolean on) {
    runner
        .withPropertyValues("memberlist.enabled=" + text)
        .run(context -> assertThat(context.containsBean("memberlist")).isEqualTo(on));
    runner
        .withPropertyValues("memberlist.events.enabled=" + text)
        .run(context ->
            assertThat(context.getBeansOfType(MemberlistEventPublisher.class)).hasSize(on ? 1 : 0));
  }

  @Test
  void aSwitchThatIsNeitherOnNorOffFailsTheStart() {
    assertThat(violations(runner.withPropertyValues("memberlist.enabled=maybe")))
        .containsExactly(new Violation("memberlist.enabled", "maybe", "must be true or false"));
  }
}
