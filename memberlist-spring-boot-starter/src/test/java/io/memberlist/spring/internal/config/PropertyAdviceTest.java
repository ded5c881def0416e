package io.memberlist.spring.internal.config;

import static io.memberlist.spring.internal.node.Nodes.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.internal.node.Nodes;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** What Boot allows, but nobody means, is said at the start. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class PropertyAdviceTest {

  private static List<String> said(CapturedOutput output) {
    return output
        .toString()
        .lines()
        .filter(line -> line.contains("io.memberlist.spring.lifecycle"))
        // the format is Boot's if an earlier test has started an application
        .map(line -> line.replaceAll(".*io\\.memberlist\\.spring\\.lifecycle\\W+", ""))
        .toList();
  }

  private static void advise(Map<String, Object> properties, Map<String, Object> variables) {
    var environment = new StandardEnvironment();
    var sources = environment.getPropertySources();
    sources.addFirst(new MapPropertySource("application.yml", properties));
    sources.addFirst(new SystemEnvironmentPropertySource("variables", variables));
    PropertyAdvice.log(environment);
  }

  @ParameterizedTest
  @CsvSource({
    "memberlist.seeds, memberlist.join.seeds",
    "memberlist.join.seed, memberlist.join.seeds",
    "memberlist.lable, memberlist.label",
    "memberlist.nmae, memberlist.name",
    "memberlist.tgas, memberlist.tags",
    "memberlist.join.sedes, memberlist.join.seeds",
    "memberlist.presets, memberlist.preset",
    "spring.memberlist.join.seeds, memberlist.join.seeds",
    "spring.cloud.memberlist.seeds, memberlist.join.seeds",
    "memberlist.joinseeds, memberlist.join.seeds",
    "memberlist.websockets.enabled, memberlist.websocket.enabled",
    "memberlist.websocket, memberlist.websocket.enabled",
    "memberlist.caches.enabled, memberlist.cache-eviction.enabled",
    "memberlist.jdbc.enabled, memberlist.join.jdbc.enabled",
    "memberlist.bind-address, memberlist.bind-addr",
    "memberlist.port, memberlist.bind-port",
    "memberlist.cluster-name, memberlist.label",
    "memberlist.peers, memberlist.join.seeds",
    "memberlist.join, memberlist.join.seeds",
    "memberlist.join[0], memberlist.join.seeds",
    "memberlist.join_members[0], memberlist.join.seeds",
    "memberlist.retry-join, memberlist.join.seeds",
    "memberlist.join.hosts, memberlist.join.seeds",
    "memberlist.detecton.crash-evidence, memberlist.detection.crash-evidence",
    "memberlist.discovery.service, memberlist.discovery.service-id"
  })
  void aNameThatIsNearlyRightIsNamedWithPlaceAndRemedy(
      String name, String meant, CapturedOutput output) {
    advise(Map.of(name, "x"), Map.of());

    assertThat(said(output))
        .containsExactly(
            "Unknown property %s, set in application.yml; did you mean %s?".formatted(name, meant));
  }

  @ParameterizedTest
  @CsvSource({
    "memberlist.encryption.secret-key, MDEyMzQ1Njc4OWFiY2RlZg==, memberlist.secret-key",
    "memberlist.key, MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3, memberlist.encryption.keys",
    "memberlist.encryption, MDEyMzQ1Njc4OWFiY2RlZg==, memberlist.secret-key",
    "memberlist.token, MDEyMzQ1Njc4OWFiY2RlZg==, memberlist.secret-key",
    "MEMBERLIST_TOKEN, MDEyMzQ1Njc4OWFiY2RlZg==, memberlist.secret-key"
  })
  void aMisspeltKeyIsSaidNotToEncrypt(
      String name, String value, String meant, CapturedOutput output) {
    Map<String, Object> setting = Map.of(name, value);
    advise(name.contains(".") ? setting : Map.of(), name.contains(".") ? Map.of() : setting);

    assertThat(said(output))
        .singleElement()
        .asString()
        .contains(name, "not encrypted", "did you mean " + meant + "?")
        .doesNotContain("MDEy");
  }

  @ParameterizedTest
  @CsvSource({
    "memberlist.secret-key.MDEyMzQ1Njc4OWFiY2RlZg==, memberlist.secret-key.******",
    "memberlist.secret_key.damaged, memberlist.secret_key.******",
    "memberlist.encryption.keyring-file.damaged, memberlist.encryption.keyring-file.******",
    "memberlist.token.MDEyMzQ1Njc4OWFiY2RlZg==, memberlist.token.******",
    "memberlist.secret:hunter2, memberlist.secret:******",
    "memberlist.token:a.secret-key.b, memberlist.token:******",
    "memberlist.secret-keys, memberlist.secret-keys",
    "memberlist.secret-key-file, memberlist.secret-key-file",
    "spring.memberlist.encryption.keys[0], spring.memberlist.encryption.keys[0]"
  })
  void onlyWhatMayBeAKeyIsLeftOutOfAName(String name, String shown, CapturedOutput output) {
    advise(Map.of(name, ""), Map.of());

    assertThat(said(output))
        .singleElement()
        .asString()
        .startsWith("Unknown property " + shown + ", set in application.yml");
  }

  @ParameterizedTest
  @CsvSource({
    "memberlist.advice.encryption, false",
    "MEMBERLIST_ADVICE_ENCRYPTION, false",
    "memberlist.encryption.enabled, true",
    "MEMBERLIST_SECRET_KEY_FILE, gossip.key",
    "MEMBERLIST_GOSSIP_PASSWORD, hunter2"
  })
  void aValueThatIsNoKeyIsOnlyAnUnknownProperty(String name, String value, CapturedOutput output) {
    Map<String, Object> setting = Map.of(name, value);
    advise(name.contains(".") ? setting : Map.of(), name.contains(".") ? Map.of() : setting);

    assertThat(said(output))
        .singleElement()
        .asString()
        .startsWith("Unknown property " + name)
        .doesNotContain("looks like a key", "not encrypted", value);
  }

  @Test
  void aNameEndsAtASpace(CapturedOutput output) {
    advise(Map.of("memberlist.label hunter2", ""), Map.of());

    assertThat(said(output))
        .containsExactly(
            "Unknown property memberlist.label ******, set in application.yml; did you mean memberlist.label?");
  }

  @Test
  void aNameThatIsNothingIsNamedToo(CapturedOutput output) {
    advise(Map.of("memberlist.quorum", "x"), Map.of());

    assertThat(said(output))
        .containsExactly("Unknown property memberlist.quorum, set in application.yml");
  }

  @Test
  void variablesHaveTheirOwnSpelling(CapturedOutput output) {
    advise(Map.of(), Map.of("MEMBERLIST_SEEDS", "x"));

    assertThat(said(output))
        .containsExactly(
            "Unknown property MEMBERLIST_SEEDS, set in variables; did you mean"
                + " memberlist.join.seeds?");
  }

  @Test
  void whatIsRightOrNotOursIsNoMatter(CapturedOutput output) {
    advise(
        Map.of(
            "memberlist.join.seeds[0]", "a",
            "memberlist.bindPort", 7946,
            "memberlist.SUSPICION_MULT", 4,
            "memberlist.tags.anything.at-all", "x",
            "memberlist.metric-labels[a.b]", "x",
            "memberlist.join", "",
            "memberlist.test.peers", 2,
            "memberlists.seeds", "x",
            "memberlist-sample.seeds", "x"),
        Map.of(
            "MEMBERLIST_JOIN_SEEDS_0_", "a",
            "MEMBERLIST_SECRETKEY", "x",
            "MEMBERLIST_PROBE_INTERVAL", "1s",
            "MEMBERLIST_TAGS_ZONE", "a",
            "MEMBERLIST_SERVICE_HOST", "10.0.0.1",
            "MEMBERLIST_PORT_7946_TCP_ADDR", "10.0.0.1",
            "MEMBERLIST_PORT", "tcp://10.0.0.1:7946",
            "MEMBERLIST_HOME", "/opt"));

    assertThat(said(output)).isEmpty();
  }

  @Test
  void secondsWithoutTheirUnitAreNamed(CapturedOutput output) {
    advise(
        Map.of(
            "memberlist.push-pull-interval", "30",
            "memberlist.gossip-interval", "200",
            "memberlist.leave.timeout", "0",
            "memberlist.tcp-timeout", "10000",
            "memberlist.rejoin.interval", "30s"),
        Map.of());

    assertThat(said(output))
        .containsExactly(
            "memberlist.push-pull-interval = 30 means 30 milliseconds; write 30s for seconds (set"
                + " in application.yml)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"probe-interval", "probe-timeout", "gossip-interval", "join.retry.delay"})
  void oneDigitIsTooShortEvenWhereMillisecondsAreUsual(String name, CapturedOutput output) {
    for (var value : List.of("2", "2ms", "2s", "50", "0")) {
      advise(Map.of("memberlist." + name, value), Map.of());
    }

    assertThat(said(output))
        .singleElement()
        .asString()
        .contains(name + " = 2 means 2 milliseconds; write 2s");
  }

  @Test
  void aLabelWithSomethingUnseenIsNamed(CapturedOutput output) {
    advise(Map.of("memberlist.label", "prod "), Map.of());

    assertThat(said(output))
        .containsExactly(
            "memberlist.label is \"prod\" after removing the surrounding whitespace or quotes from"
                + " the value in application.yml");
  }

  /** Shells know HOSTNAME, but do not hand it on. */
  @Test
  void aPlaceholderWithoutValueIsNamed(CapturedOutput output) {
    advise(
        Map.of(
            "memberlist.name", "orders-${NO_SUCH_VARIABLE}",
            "memberlist.label", "${NO_SUCH_VARIABLE:prod}"),
        Map.of());

    assertThat(said(output))
        .containsExactly(
            "memberlist.name contains the unresolved placeholder ${NO_SUCH_VARIABLE}, so the default name is used; is"
                + " NO_SUCH_VARIABLE defined and exported? (set in application.yml)");
  }

  /** Kubernetes leaves a variable that it does not know as it is written. */
  @Test
  void aPlaceholderOfKubernetesWithoutValueIsNamed(CapturedOutput output) {
    advise(Map.of(), Map.of("MEMBERLIST_NAME", "$(POD_NAME)"));

    assertThat(said(output))
        .containsExactly(
            "MEMBERLIST_NAME contains the unresolved placeholder $(POD_NAME), so the default name is used; is POD_NAME defined"
                + " and exported? (set in variables)");
  }

  @Test
  void networksThatAreSetButEmptyAreNamed(CapturedOutput output) {
    advise(Map.of("memberlist.cidrs-allowed", "${NO_SUCH_VARIABLE:}"), Map.of());

    assertThat(said(output))
        .containsExactly(
            "memberlist.cidrs-allowed is set but empty, so members from any network are accepted"
                + " (set in application.yml)");
  }

  @Test
  void aListForOneValueIsNamedOnce(CapturedOutput output) {
    advise(
        Map.of("memberlist.bind-addr[0]", "127.0.0.1", "memberlist.bind-addr[1]", "::1"),
        Map.of("MEMBERLIST_LABEL_0", "prod"));

    assertThat(said(output))
        .containsExactly(
            "MEMBERLIST_LABEL takes one value, so the list in variables is ignored; give a single value instead",
            "memberlist.bind-addr takes one value, so the list in application.yml is ignored; give a single value instead");
  }

  @Test
  void aListForSeveralValuesIsNoMatter(CapturedOutput output) {
    advise(
        Map.of("memberlist.cache-eviction.caches[0]", "a", "memberlist.tags.roles[0]", "web"),
        Map.of("MEMBERLIST_ADVERTISENETWORK_0", "eth0", "MEMBERLIST_TAGS_DISK_0", "ssd"));

    assertThat(said(output)).isEmpty();
  }

  @Test
  void anApplicationSaysItOnce(CapturedOutput output) {
    Nodes.runner()
        .withPropertyValues("memberlist.auto-startup=false", "memberlist.seeds=a")
        .run(context -> assertThat(context).hasNotFailed());

    // the advice comes beside the start
    await()
        .untilAsserted(() ->
            assertThat(said(output))
                .filteredOn(line -> line.startsWith("Unknown property memberlist.seeds"))
                .hasSize(1));
  }
}
