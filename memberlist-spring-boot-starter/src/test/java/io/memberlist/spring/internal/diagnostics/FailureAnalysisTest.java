package io.memberlist.spring.internal.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.memberlist.Delegate;
import io.memberlist.Keyring;
import io.memberlist.Memberlist;
import io.memberlist.NoAdvertiseAddressException;
import io.memberlist.cluster.Coordinator;
import io.memberlist.cluster.Ownership;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.request.ClusterRequests;
import io.memberlist.transport.TransportFactory;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.util.DefaultLocale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** What users read when an application does not start; each failure provoked for real. */
@Tag("sockets")
class FailureAnalysisTest extends StartFailures {

  private static final String KEY_ACTION =
      "Create a key with 'openssl rand -base64 32' and use the same keys on every member. The value"
          + " is not shown here because it is secret.";
  private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";

  @Test
  void seedsOnOtherMachinesWithoutAKey(CapturedOutput output) {
    var printed = start(output, "memberlist.bind-addr=", "memberlist.join.seeds=orders.invalid");

    assertThat(printed.description())
        .startsWith(
            "The memberlist node has no key, but is set up for several machines:"
                + " 'memberlist.join.seeds' has orders.invalid.");
    assertThat(output.getAll())
        .containsSubsequence(
            "Action:",
            "on all instances, including any without seeds",
            "'openssl rand -base64 32'",
            "'memberlist.secret-key'",
            "'memberlist.trusted-network=true'",
            "already running without a key needs the second",
            "as in a test or on a laptop, set 'memberlist.standalone=true'");
  }

  @Test
  void thePortIsInUse(CapturedOutput output) throws IOException {
    try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      int port = taken.getLocalPort();

      var printed = start(output, "memberlist.bind-port=" + port);

      assertThat(printed.description())
          .isEqualTo(
              """
              Memberlist node could not start. TCP port %d on 127.0.0.1 is already in use.
              'memberlist.bind-port' is set in "memberlist.bind-port" from property source "commandLineArgs".\
              """
                  .formatted(port));
      assertThat(printed.action())
          .isEqualTo(
              "Identify and stop the process that is using port %d, or set 'memberlist.bind-port' to another port (0 picks a free one)."
                  .formatted(port));
    }
  }

  @Test
  void anIpv6AddressThatIsNotOfThisMachineHasBracketsBeforeItsPort(CapturedOutput output) {
    var printed =
        start(
            output,
            "memberlist.bind-addr=2001:db8:0::5",
            "memberlist.bind-port=7999",
            "memberlist.trusted-network=true");

    assertThat(printed.description())
        .startsWith("Memberlist node could not bind to [2001:db8::5]:7999: ");
  }

  /** Java formats numbers in the digits of the system's language. */
  @Test
  @DefaultLocale("fa-IR")
  void portsAreShownAsTheyAreConfiguredInEveryLanguage(CapturedOutput output) {
    var printed =
        start(
            output,
            "memberlist.bind-addr=203.0.113.9",
            "memberlist.bind-port=7999",
            "memberlist.trusted-network=true");

    assertThat(printed.description())
        .startsWith("Memberlist node could not bind to 203.0.113.9:7999: ");
  }

  @Test
  void theAddressIsNotOfThisMachine(CapturedOutput output) {
    var systemsReason =
        catchThrowable(() -> new ServerSocket(0, 1, InetAddress.getByName("203.0.113.9")).close())
            .getMessage();

    var printed =
        start(
            output,
            "memberlist.bind-addr=203.0.113.9",
            "memberlist.bind-port=7999",
            "memberlist.trusted-network=true");

    assertThat(printed.description())
        .startsWith("Memberlist node could not bind to 203.0.113.9:7999: " + systemsReason)
        .containsPattern("\\. The addresses of this machine are: .*127\\.0\\.0\\.1.*\\.\n")
        .endsWith(
            """

            'memberlist.bind-addr' is set in "memberlist.bind-addr" from property source "commandLineArgs".\
            """);
    assertThat(printed.action())
        .isEqualTo(
            "Set 'memberlist.bind-addr' to one of them, or to 0.0.0.0 for all interfaces. Use"
                + " 'memberlist.advertise-addr' for an address that belongs to a router or load"
                + " balancer.");
  }

  @Test
  void aKeyHasAWrongLength(CapturedOutput output) {
    var printed = start(output, "memberlist.encryption.keys=" + KEY + ",c2VjcmV0LWtleQ==");

    assertThat(printed.description())
        .startsWith(
            "The encryption key in 'memberlist.encryption.keys[1]' is not valid: it decodes to 10"
                + " bytes. AES-GCM keys have 16, 24 or 32 bytes.");
    assertThat(printed.action()).isEqualTo(KEY_ACTION);
    assertThat(output).doesNotContain("c2VjcmV0LWtleQ").doesNotContainPattern("secret-key\\R");
  }

  @Test
  void aKeyIsNotBase64(CapturedOutput output) {
    var printed = start(output, "memberlist.secret-key=correct horse!");

    assertThat(printed.description())
        .isEqualTo(
            """
            The encryption key in 'memberlist.secret-key' is not valid: it is not base64.
            'memberlist.secret-key' is set in "memberlist.secret-key" from property source "commandLineArgs".\
            """);
    assertThat(printed.action()).isEqualTo(KEY_ACTION);
    assertThat(output).doesNotContain("correct horse");
  }

  @ParameterizedTest
  @ValueSource(strings = {"${UNSET_KEY}", "$(UNSET_KEY)"})
  void theVariableOfAKeyIsNotSet(String value, CapturedOutput output) {
    assertThat(start(output, "memberlist.secret-key=" + value).description())
        .startsWith(
            "The encryption key in 'memberlist.secret-key' is not valid: the variable UNSET_KEY is"
                + " not set.")
        .doesNotContain("base64");
  }

  @Test
  void aKeyThatIsWrittenLikeAVariableIsNotPrinted(CapturedOutput output) {
    var key = "MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3";

    assertThat(start(output, "memberlist.secret-key=${" + key + "}").description())
        .contains("placeholder");
    assertThat(output).doesNotContain(key);
  }

  /** Spring ignores this flag among the arguments, so the application would go on running. */
  @Test
  void anArgumentDoesNotMakeATrainingRun(CapturedOutput output) {
    var printed =
        start(output, "memberlist.secret-key=${UNSET_KEY}", "spring.context.exit=onRefresh");

    assertThat(printed.description()).contains("UNSET_KEY is not set");
  }

  @Test
  void aHostNameIsAdvertised(CapturedOutput output) {
    assertThat(start(output, "memberlist.advertise-addr=orders-1").description())
        .contains("memberlist.advertise-addr = orders-1", "set memberlist.advertise-network");
  }

  record Publishes(ClusterEventPublisher publisher) {}

  record Asks(ClusterRequests requests) {}

  record Divides(Ownership ownership) {}

  record Coordinates(MemberlistCoordinator coordinator) {}

  record Lists(Memberlist memberlist) {}

  record NeedsOther(Clock clock) {}

  @ParameterizedTest
  @ValueSource(
      classes = {Publishes.class, Asks.class, Divides.class, Coordinates.class, Lists.class})
  void aBeanIsMissingBecauseTheStarterIsSwitchedOff(Class<?> user, CapturedOutput output) {
    var printed = start(output, List.of(user), "memberlist.enabled=false");

    assertThat(printed.description())
        .contains(user.getRecordComponents()[0].getType().getName(), "'memberlist.enabled' is set");
    assertThat(printed.action()).contains("memberlist.standalone=true");
  }

  record InjectsLibraryType(Coordinator coordinator) {}

  @Test
  void theLibrarysCoordinatorIsInjected(CapturedOutput output) {
    var printed = start(output, List.of(InjectsLibraryType.class));

    assertThat(printed.description())
        .contains(InjectsLibraryType.class.getName(), Coordinator.class.getName());
    assertThat(printed.action()).contains(MemberlistCoordinator.class.getName());
  }

  @Test
  void otherMissingBeansAreLeftToSpringBoot(CapturedOutput output) {
    assertThat(start(output, List.of(NeedsOther.class), "memberlist.enabled=false").action())
        .startsWith("Consider defining a bean");
    assertThat(start(output, List.of(Divides.class)).action()).doesNotContain("standalone");
  }

  @Test
  void aKeyOccursTwice(CapturedOutput output) {
    var printed = start(output, "memberlist.encryption.keys=" + KEY + "," + KEY);

    assertThat(printed.description())
        .startsWith(
            "The encryption key in 'memberlist.encryption.keys[1]' is not valid: it occurs twice.");
    assertThat(output).doesNotContain(KEY);
  }

  @Configuration(proxyBeanMethods = false)
  static class WithKeyring {
    @Bean
    Keyring keyring() {
      return Keyring.of("0123456789abcdef".getBytes(StandardCharsets.US_ASCII));
    }
  }

  @Test
  void thereIsAKeyringBeanAsWell(CapturedOutput output) {
    var printed = start(output, List.of(WithKeyring.class), "memberlist.secret-key=" + KEY);

    assertThat(printed.description())
        .startsWith(
            "The encryption key in 'memberlist.secret-key' is not valid: a Keyring bean is defined"
                + " as well.");
    assertThat(printed.action()).isEqualTo(KEY_ACTION);
  }

  @Test
  void allViolationsAtOnceWithTheirOrigins(CapturedOutput output, @TempDir Path folder)
      throws IOException {
    var file = Files.createDirectories(folder).resolve("application.yml");
    Files.writeString(
        file,
        """
        memberlist:
          suspicion-mult: 0
          delegate-protocol-version: 3
          advertise-port: 70000
          join:
            retry:
              multiplier: 0.5
        """);

    var printed =
        start(
            output,
            "spring.config.location=" + url(file),
            "memberlist.secret-key=not base64 either",
            "memberlist.tags.boot.app=x",
            "memberlist.rejoin.interval=10ms");

    var origin = "URL [" + url(file) + "] - ";
    assertThat(printed.description())
        .isEqualTo(
            """
            The memberlist configuration is not valid:
                - memberlist.advertise-port = 70000: must be within 1..65535 (%1$s4:19)
                - memberlist.suspicion-mult = 0: must be at least 1 (%1$s2:19)
                - memberlist.delegate-protocol-version = 3: must be within memberlist.delegate-protocol-min..memberlist.delegate-protocol-max, which is 0..0 (%1$s3:30)
                - memberlist.join.retry.multiplier = 0.5: must be at least 1 (%1$s7:19)
                - memberlist.rejoin.interval = 10ms: must be at least 1s ("memberlist.rejoin.interval" from property source "commandLineArgs")\
            """
                .formatted(origin));
    assertThat(printed.action()).isEqualTo("Correct the properties listed above.");
  }

  @Test
  void aSeedThatCanNeverWorkIsNamedWithItsPlace(CapturedOutput output, @TempDir Path folder)
      throws IOException {
    var file = Files.createDirectories(folder).resolve("application.yml");
    Files.writeString(
        file,
        """
        memberlist:
          join:
            seeds: 127.0.0.1:79460
        """);

    var printed = start(output, "spring.config.location=" + url(file));

    assertThat(printed.description())
        .isEqualTo(
            """
            The memberlist configuration is not valid:
                - memberlist.join.seeds[0] = 127.0.0.1:79460: has no port within 0..65535 after the colon (URL [%s] - 3:12)\
            """
                .formatted(url(file)));
  }

  private static String url(Path file) {
    return "file:" + file.toString().replace(File.separatorChar, '/');
  }

  @Test
  void aSwitchThatIsNeitherOnNorOff(CapturedOutput output) {
    var printed = start(output, "memberlist.enabled=maybe");

    assertThat(printed.description())
        .endsWith(
            "- memberlist.enabled = maybe: must be true or false (\"memberlist.enabled\" from"
                + " property source \"commandLineArgs\")");
  }

  @Test
  void theFileOfTheKeysIsNotThere(CapturedOutput output, @TempDir Path folder) {
    var missing = folder.resolve("none.json");

    var printed = start(output, "memberlist.encryption.keyring-file=" + missing);

    assertThat(printed.description())
        .startsWith(
            "The encryption key in 'memberlist.encryption.keyring-file' is not valid: file"
                + " [%s] cannot be read: it does not exist.".formatted(missing));
    assertThat(printed.action())
        .startsWith("Set 'memberlist.encryption.keyring-file' to the path of a file");
  }

  @Configuration(proxyBeanMethods = false)
  static class Nowhere {
    @Bean
    TransportFactory nowhere() {
      return context -> {
        throw new NoAdvertiseAddressException(List.of("169.254.1.1 (link-local)"));
      };
    }
  }

  @Test
  void thereIsNoAddressToAdvertise(CapturedOutput output) {
    var printed = start(output, List.of(Nowhere.class));

    assertThat(printed.description())
        .isEqualTo(
            "Memberlist found no address to advertise. Candidates: 169.254.1.1 (link-local).");
    assertThat(printed.action())
        .isEqualTo(
            "Set 'memberlist.advertise-addr' to the address at which other members can reach this"
                + " node.");
  }

  @Test
  void theOwnAddressIsNotAllowed(CapturedOutput output) {
    var printed =
        start(
            output,
            "memberlist.cidrs-allowed=10.0.0.0/8,fd00::/8",
            "memberlist.advertise-port=7000");

    assertThat(printed.description())
        .isEqualTo(
            """
            The advertised address 127.0.0.1:7000 is not within 'memberlist.cidrs-allowed' (10.0.0.0/8, fd00::/8), so this node would refuse itself.
            'memberlist.cidrs-allowed' is set in "memberlist.cidrs-allowed" from property source "commandLineArgs".\
            """);
    assertThat(printed.action())
        .isEqualTo("Add its network to 'memberlist.cidrs-allowed' or advertise another address.");
  }

  @Test
  void theTagsAreTooLong(CapturedOutput output) {
    var printed =
        start(
            output,
            "memberlist.discovery.register=false", // adds tags
            "memberlist.tags.small=1",
            "memberlist.tags.zone=" + "z".repeat(20),
            "memberlist.tags.long=" + "x".repeat(500),
            "memberlist.tags.rack=" + "y".repeat(40));

    // ff and the map's header; each text with a header of 1 byte, 3 from 32 bytes on
    int bytes = 2 + (6 + 2) + (5 + 21) + (5 + 503) + (5 + 43);
    assertThat(printed.description())
        .isEqualTo(
            "The metadata of this node takes %d bytes; at most 512 are allowed. Largest tags: long (508), rack (48), zone (26)."
                .formatted(bytes));
    assertThat(printed.action()).isEqualTo("Shorten or remove tags under 'memberlist.tags'.");
  }

  @Test
  void aTagIsReserved(CapturedOutput output) {
    var printed = start(output, "memberlist.tags.boot.port=1");

    assertThat(printed.description()).isEqualTo("Tag 'boot.port' is reserved.");
    assertThat(printed.action()).isEqualTo("Rename the tag.");
  }

  @Configuration(proxyBeanMethods = false)
  static class OwnMetadata {
    @Bean
    Delegate orders() {
      return new Delegate() {
        @Override
        public byte[] nodeMeta(int limit) {
          return new byte[] {1};
        }
      };
    }
  }

  @Test
  void tagsAndADelegateBeanBothSupplyMetadata(CapturedOutput output) {
    var printed = start(output, List.of(OwnMetadata.class), "memberlist.tags.zone=a");

    assertThat(printed.description())
        .isEqualTo("Both 'memberlist.tags' and Delegate bean 'orders' supply node metadata.");
    assertThat(printed.action()).isEqualTo("Remove one of them.");
  }

  @Test
  void bootItselfListsTheValuesOfAnEnum(CapturedOutput output) {
    var printed = start(output, "memberlist.preset=lam");

    assertThat(printed.description()).contains("memberlist.preset").contains("lam");
    assertThat(output).contains("LAN").contains("LOCAL").contains("WAN");
  }
}
