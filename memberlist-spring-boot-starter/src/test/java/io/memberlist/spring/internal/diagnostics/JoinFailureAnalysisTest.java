package io.memberlist.spring.internal.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.AliveDelegate;
import io.memberlist.Keyring;
import io.memberlist.MergeDelegate;
import io.memberlist.VetoException;
import io.memberlist.spring.autoconfigure.SeedProvider;
import io.memberlist.spring.test.Ports;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.msgpack.core.MessagePack;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** What users read when an application waits for the cluster and does not find it. */
@Tag("boot")
@Tag("sockets")
class JoinFailureAnalysisTest extends StartFailures {

  private static final String JOIN_ACTION =
      "Check that the seeds are running and reachable by TCP and UDP, and that 'memberlist.label'"
          + " and the encryption keys are the same there. Set 'memberlist.join.fail-fast' to false"
          + " to start anyway and keep trying.";

  /** Too long for DNS, so that no name server is asked. */
  private static final String UNKNOWN_HOST = "x".repeat(64) + ".invalid";

  private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";

  @Test
  void noSeedAnswers(CapturedOutput output) {
    int free = Ports.free();

    var printed =
        start(
            output,
            "memberlist.join.seeds=127.0.0.1:" + free + "," + UNKNOWN_HOST,
            "memberlist.join.retry.max-retries=0",
            "memberlist.join.fail-fast=true");

    assertThat(printed.description())
        .startsWith(
            """
            Memberlist could not join the cluster within 30s: none of 2 seeds answered.
                - 127.0.0.1:%1$d (127.0.0.1:%1$d): connection refused
                - %2$s: unknown host\
            """
                .formatted(free, UNKNOWN_HOST));
    assertThat(printed.action()).isEqualTo(JOIN_ACTION);
  }

  @Test
  void theNameServerIsDown(CapturedOutput output, @TempDir Path directory) throws IOException {
    var server = "127.0.0.1:" + Ports.free();
    var file = Files.writeString(directory.resolve("resolv.conf"), "nameserver " + server);

    var printed =
        startOnce(output, "srv+_gossip._tcp.example", "memberlist.dns-config-path=" + file);

    assertThat(printed.description())
        .contains("srv+_gossip._tcp.example: name server failed: " + server + " did not answer");
    assertThat(printed.action())
        .startsWith("Check that the name servers in " + file)
        .doesNotContain("memberlist.label");
  }

  @Test
  void theSeedSpeaksSomethingElse(CapturedOutput output) throws Exception {
    var answer = "HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    try (var web = new AnsweringServer(answer)) {
      var printed = startOnce(output, web.address());

      assertThat(printed.description())
          .isEqualTo(
              """
              Memberlist could not join the cluster within 30s: the only seed did not answer.
                  - %1$s (%1$s): the answer is not memberlist's (is this the right port?)\
              """
                  .formatted(web.address()));
    }
  }

  private static Printed startOnce(CapturedOutput output, String seed, String... properties) {
    return startOnce(output, seed, List.of(), properties);
  }

  private static Printed startOnce(
      CapturedOutput output, String seed, List<Class<?>> beans, String... properties) {
    var all = new ArrayList<>(List.of(properties));
    all.add("memberlist.join.seeds=" + seed);
    all.add("memberlist.join.retry.max-retries=0");
    all.add("memberlist.join.fail-fast=true");
    return start(output, beans, all.toArray(String[]::new));
  }

  @Test
  void theLabelIsAnother(CapturedOutput output) {
    var seed = peer(config -> config.label("green")).localNode().addressText();

    var printed = startOnce(output, seed, "memberlist.label=blue");

    assertThat(printed.description())
        .isEqualTo(
            """
            Memberlist could not join the cluster within 30s: the only seed did not answer.
                - %1$s (%1$s): connection closed without an answer (different label or encryption?)\
            """
                .formatted(seed));
  }

  @Test
  void theKeyIsAnother(CapturedOutput output) {
    var ring = Keyring.of("fedcba9876543210".getBytes(StandardCharsets.US_ASCII));
    var seed = peer(config -> config.keyring(ring)).localNode().addressText();

    var printed = startOnce(output, seed, "memberlist.secret-key=" + KEY);

    assertThat(printed.description())
        .startsWith(
            "Memberlist could not join the cluster within 30s: the only seed did not answer.\n"
                + "    - "
                + seed)
        .containsPattern(
            "connection closed without an answer|could not decrypt the answer|refused: ");
    assertThat(output).contains("Set 'memberlist.secret-key' to the key that the members use now");
    assertThat(output).doesNotContain(KEY);
  }

  @Configuration(proxyBeanMethods = false)
  static class Vetoing {
    @Bean
    MergeDelegate guard() {
      return peers -> {
        throw new VetoException("not these");
      };
    }
  }

  @Test
  void aMergeDelegateBeanVetoes(CapturedOutput output) {
    // it knows the refused one, and would make itself known to it
    var silent = Duration.ofMinutes(5);
    var seed =
        peer(config -> config.gossipInterval(silent).probeInterval(silent))
            .localNode()
            .addressText();

    var printed = startOnce(output, seed, List.of(Vetoing.class));

    assertThat(printed.description())
        .endsWith("(%s): vetoed by MergeDelegate bean 'guard': not these".formatted(seed));
  }

  @Test
  void onlyThisNodeItselfAnswers(CapturedOutput output) {
    int port = Ports.free();

    var printed =
        startOnce(output, "127.0.0.1:" + port + "," + UNKNOWN_HOST, "memberlist.bind-port=" + port);

    assertThat(printed.description())
        .isEqualTo(
            """
            Memberlist could not join the cluster within 30s: none of 2 seeds answered.
                - %s: unknown host
                - 127.0.0.1:%d: only this node itself answered\
            """
                .formatted(UNKNOWN_HOST, port));
  }

  @Test
  void theNameIsTaken(CapturedOutput output) {
    var seed = peer(config -> config).localNode().addressText();

    var printed = startOnce(output, seed, "memberlist.name=peer");

    assertThat(printed.description())
        .isEqualTo(
            "Memberlist could not join the cluster: the name peer is taken by " + seed + ".");
    assertThat(printed.action())
        .isEqualTo("Give each instance a 'memberlist.name' of its own, or leave it out.");
  }

  @Test
  void seedsAnswerButTheirMembersAreRefused(CapturedOutput output) {
    var seed = peer(config -> config).localNode().addressText();

    var printed = startOnce(output, seed, List.of(AloneAgain.class));

    assertThat(printed.description())
        .isEqualTo(
            "Memberlist could not join the cluster: 1 of the seeds answered, but this node refuses"
                + " the members there ('memberlist.cidrs-allowed' or an AliveDelegate).");
  }

  @Test
  void oneMemberIsTooFewWhereTwoAreDemanded(CapturedOutput output) {
    var seed = peer(config -> config).localNode().addressText();

    var printed = startOnce(output, seed, "memberlist.join.min-seeds=2");

    assertThat(printed.description())
        .isEqualTo(
            "Memberlist could not join the cluster within 30s: only 1 of the seeds answered, but"
                + " 'memberlist.join.min-seeds' is 2.");
    assertThat(output).contains("{" + seed + "=answered, but 'memberlist.join.min-seeds' is 2}");
  }

  @Test
  void fewerSeedsAnswerThanDemanded(CapturedOutput output) {
    int free = Ports.free();
    var seed = peer(config -> config).localNode().addressText();

    var printed =
        startOnce(
            output,
            seed + ",127.0.0.1:" + free,
            List.of(AloneAgain.class),
            "memberlist.join.min-seeds=2");

    assertThat(printed.description())
        .isEqualTo(
            """
            Memberlist could not join the cluster within 30s: only 1 of the seeds answered, but 'memberlist.join.min-seeds' is 2.
                - 127.0.0.1:%1$d (127.0.0.1:%1$d): connection refused\
            """
                .formatted(free));
  }

  /** Refuses to have members, so that only the number of seeds counts. */
  @Configuration(proxyBeanMethods = false)
  static class AloneAgain {
    @Bean
    AliveDelegate alone() {
      return node -> {
        if (node.name().equals("peer")) {
          throw new VetoException("alone");
        }
      };
    }
  }

  @Test
  void aSeedProviderThatKnowsNobodyIsNoCluster(CapturedOutput output) {
    var printed =
        start(
            output,
            List.of(Nobody.class),
            "memberlist.join.retry.max-retries=0",
            "memberlist.join.fail-fast=true");

    assertThat(printed.description())
        .isEqualTo("Memberlist could not join the cluster within 30s: no seeds were found.");
  }

  @Configuration(proxyBeanMethods = false)
  static class Nobody {
    @Bean
    SeedProvider nobody() {
      return List::of;
    }
  }

  @Test
  void theDelegateVersionsDoNotFit(CapturedOutput output) {
    var seed =
        peer(c -> c.delegateProtocolMin(2).delegateProtocolMax(5).delegateProtocolVersion(4))
            .localNode()
            .addressText();

    var printed = startOnce(output, seed);

    assertThat(printed.description())
        .isEqualTo(
            "Memberlist could not join: peer speaks delegate version 4, this node 0; no version is"
                + " understood by all members.");
    assertThat(printed.action())
        .isEqualTo(
            "Set 'memberlist.delegate-protocol-version', '-min' and '-max' so that the ranges"
                + " overlap.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "6 | 6 | 6 | future speaks protocol version 6, this node 3; no version is understood by all"
            + " members.",
        "4 | 5 | 3 | future speaks protocol version 3, this node 3; all members understand 4..5.",
        "1 | 2 | 2 | this-one speaks protocol version 3, this node 3; all members understand 1..2.",
      })
  void theProtocolVersionsDoNotFit(
      int min, int max, int current, String reason, CapturedOutput output) throws Exception {
    try (var peer = new AnsweringServer(stateOf("future", min, max, current))) {
      var printed =
          startOnce(
              output, peer.address(), "memberlist.name=this-one", "memberlist.protocol-version=3");

      assertThat(printed.description()).isEqualTo("Memberlist could not join: " + reason);
      assertThat(printed.action())
          .isEqualTo("Set 'memberlist.protocol-version' to a version both understand.");
    }
  }

  /** What a member answers to who joins: the record of itself. */
  private static byte[] stateOf(String name, int min, int max, int current) throws IOException {
    try (var packer = MessagePack.newDefaultBufferPacker()) {
      packer.packMapHeader(3);
      packer.packString("Nodes").packInt(1);
      packer.packString("UserStateLen").packInt(0);
      packer.packString("Join").packBoolean(true);
      packer.packMapHeader(7);
      packer.packString("Name").packString(name);
      packer.packString("Addr").packBinaryHeader(4).writePayload(new byte[] {127, 0, 0, 1});
      packer.packString("Port").packInt(7946);
      packer.packString("Meta").packNil();
      packer.packString("Incarnation").packInt(1);
      packer.packString("State").packInt(0);
      packer.packString("Vsn").packBinaryHeader(6);
      packer.writePayload(new byte[] {(byte) min, (byte) max, (byte) current, 0, 0, 0});
      var body = packer.toByteArray();
      return ByteBuffer.allocate(1 + body.length).put((byte) 6).put(body).array();
    }
  }
}
