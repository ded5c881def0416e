package io.memberlist.spring.internal.diagnostics;

import static io.memberlist.internal.UntrustedText.escape;

import io.memberlist.AddressNotAllowedException;
import io.memberlist.ConfigException.Violation;
import io.memberlist.NameTakenException;
import io.memberlist.NoAdvertiseAddressException;
import io.memberlist.NoSeedReachableException;
import io.memberlist.NodeMetadataException;
import io.memberlist.ProtocolMismatchException;
import io.memberlist.SeedFailure;
import io.memberlist.TransportBindException;
import io.memberlist.internal.text.SettingText;
import io.memberlist.spring.internal.config.checks.InvalidMemberlistKeyException;
import io.memberlist.spring.internal.config.checks.InvalidMemberlistPropertyException;
import io.memberlist.spring.internal.node.UnprotectedNodeException;
import io.memberlist.spring.internal.node.join.NotEnoughSeedsException;
import io.memberlist.spring.internal.node.tags.IdentityException;
import io.memberlist.transport.Address;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.env.Environment;

/**
 * Explains why the node could not be configured, started or, with {@code fail-fast}, joined. The
 * analysis names the problem and the remedy, and often where the property was set.
 */
final class MemberlistFailureAnalyzer implements FailureAnalyzer {

  private static final String KEY_ACTION =
      "Create a key with 'openssl rand -base64 32' and use the same keys on every member. The value"
          + " is not shown here because it is secret.";

  private static final String FILE_ACTION =
      "Set 'memberlist.encryption.keyring-file' to the path of a file that this application may"
          + " read, with keys such as [\"<base64>\", \"<base64>\"], the first of which encrypts.";

  private static final String SEEDS_ACTION =
      "Check that the seeds are running and reachable by TCP and UDP, and that 'memberlist.label'"
          + " and the encryption keys are the same there. ";

  private static final String NAME_SERVERS_ACTION =
      "Check that the name servers in %s ('memberlist.dns-config-path') are running, reachable by"
          + " UDP and TCP, and answer this machine, or give IP addresses as seeds. ";

  private static final String START_ANYWAY_ACTION =
      "Set 'memberlist.join.fail-fast' to false to start anyway and keep trying.";

  private final Environment environment;
  private final PropertyOrigins origins;

  MemberlistFailureAnalyzer(Environment environment) {
    this.environment = environment;
    origins = new PropertyOrigins(environment);
  }

  @Override
  public @Nullable FailureAnalysis analyze(Throwable failure) {
    for (var cause = failure; cause != null; cause = cause.getCause()) {
      var analysis = analysisOf(cause);
      if (analysis != null) {
        return analysis;
      }
    }
    return null;
  }

  private @Nullable FailureAnalysis analysisOf(Throwable cause) {
    return switch (cause) {
      case InvalidMemberlistPropertyException properties -> properties(properties);
      case InvalidMemberlistKeyException key -> key(key);
      case UnprotectedNodeException open ->
          new FailureAnalysis(open.description(), open.action(), open);
      case IdentityException unknown ->
          new FailureAnalysis(unknown.description(), unknown.action(), unknown);
      case AddressNotAllowedException address -> addressNotAllowed(address);
      case NoAdvertiseAddressException none -> noAddress(none);
      case TransportBindException bind -> bind.portInUse() ? portInUse(bind) : cannotBind(bind);
      case NodeMetadataException metadata -> metadata(metadata);
      case NameTakenException taken -> nameTaken(taken);
      case NotEnoughSeedsException few -> notEnoughSeeds(few);
      case ProtocolMismatchException mismatch -> mismatch(mismatch);
      case NoSeedReachableException none -> noSeedReachable(none);
      default -> null;
    };
  }

  private FailureAnalysis noSeedReachable(NoSeedReachableException none) {
    long seeds = none.failures().stream().map(SeedFailure::seed).distinct().count();
    var what =
        seeds == 0
            ? "no seeds were found."
            : seeds == 1
                ? "the only seed did not answer."
                : "none of %s seeds answered.".formatted(seeds);
    return joinTimedOut(what, none.failures(), none);
  }

  /** Lists all violations at once. */
  private FailureAnalysis properties(InvalidMemberlistPropertyException cause) {
    return new FailureAnalysis(
        cause.getViolations().stream()
            .map(this::line)
            .collect(Collectors.joining("", "The memberlist configuration is not valid:", "")),
        "Correct the properties listed above.",
        cause);
  }

  private String line(Violation violation) {
    var origin = origins.of(violation.field()).map(o -> " (" + o + ")").orElse("");
    return "%n    - %s = %s: %s%s"
        .formatted(violation.field(), violation.value(), violation.reason(), origin);
  }

  /** Explains an invalid encryption key without showing the key. */
  private FailureAnalysis key(InvalidMemberlistKeyException cause) {
    return new FailureAnalysis(
        cause.getMessage() + origins.lines(cause.getProperty()),
        cause.getProperty().endsWith("keyring-file") ? FILE_ACTION : KEY_ACTION,
        cause);
  }

  private FailureAnalysis addressNotAllowed(AddressNotAllowedException cause) {
    return new FailureAnalysis(
        "The advertised address %s is not within 'memberlist.cidrs-allowed' (%s), so this node would refuse itself."
                .formatted(cause.address(), String.join(", ", cause.allowed()))
            + origins.lines("memberlist.cidrs-allowed", "memberlist.advertise-addr"),
        "Add its network to 'memberlist.cidrs-allowed' or advertise another address.",
        cause);
  }

  private static FailureAnalysis noAddress(NoAdvertiseAddressException cause) {
    var candidates = cause.candidates().isEmpty() ? "none" : String.join(", ", cause.candidates());
    if (!cause.networks().isEmpty()) {
      return new FailureAnalysis(
          "This machine has no address in 'memberlist.advertise-network' (%s). It has: %s."
              .formatted(String.join(", ", cause.networks()), candidates),
          "Set 'memberlist.advertise-network' to the network or the interface of one of them, such"
              + " as 10.0.1.0/24 or eth1.",
          cause);
    }
    return new FailureAnalysis(
        "Memberlist found no address to advertise. Candidates: " + candidates + ".",
        "Set 'memberlist.advertise-addr' to the address at which other members can reach this"
            + " node.",
        cause);
  }

  private FailureAnalysis portInUse(TransportBindException cause) {
    var or = cause.port() < 1024 ? ", or this process may not open ports below 1024" : "";
    return new FailureAnalysis(
        "Memberlist node could not start. %s port %s on %s is already in use%s."
                .formatted(cause.protocol(), cause.port(), cause.address(), or)
            + origins.lines("memberlist.bind-port"),
        "Identify and stop the process that is using port %s, or set 'memberlist.bind-port' to another port (0 picks a free one)."
            .formatted(cause.port()),
        cause);
  }

  private FailureAnalysis cannotBind(TransportBindException cause) {
    var reason = cause.getCause() == null ? "unknown reason" : cause.getCause().getMessage();
    var host = cause.address().indexOf(':') < 0 ? cause.address() : "[" + cause.address() + "]";
    return new FailureAnalysis(
        "Memberlist node could not bind to %s:%s: %s. The addresses of this machine are: %s."
                .formatted(host, cause.port(), reason, addresses())
            + origins.lines("memberlist.bind-addr"),
        "Set 'memberlist.bind-addr' to one of them, or to 0.0.0.0 for all interfaces. Use"
            + " 'memberlist.advertise-addr' for an address that belongs to a router or load"
            + " balancer.",
        cause);
  }

  private static String addresses() {
    try {
      return NetworkInterface.networkInterfaces()
          .flatMap(nic -> nic.getInterfaceAddresses().stream())
          .map(InterfaceAddress::getAddress)
          .map(address -> SettingText.address(address.getHostAddress().replaceAll("%.*", "")))
          .distinct()
          .collect(Collectors.joining(", "));
    } catch (SocketException e) {
      return "unknown (" + e.getMessage() + ")";
    }
  }

  private static FailureAnalysis metadata(NodeMetadataException cause) {
    var message = String.valueOf(cause.getMessage());
    if (message.startsWith("Tag ")) {
      return new FailureAnalysis(message, "Rename the tag.", cause);
    }
    if (message.startsWith("Both ")) {
      return new FailureAnalysis(message, "Remove one of them.", cause);
    }
    if (message.startsWith("The ")) {
      return new FailureAnalysis(message, "Shorten or remove tags under 'memberlist.tags'.", cause);
    }
    return new FailureAnalysis(
        "The metadata of this node takes %s bytes; at most %s are allowed."
            .formatted(cause.size(), cause.limit()),
        "Return fewer bytes from 'nodeMeta' of the Delegate bean.",
        cause);
  }

  private static FailureAnalysis nameTaken(NameTakenException cause) {
    return new FailureAnalysis(
        "Memberlist could not join the cluster: the name %s is taken by %s."
            .formatted(cause.name(), new Address(cause.holder(), null)),
        "Give each instance a 'memberlist.name' of its own, or leave it out.",
        cause);
  }

  private FailureAnalysis notEnoughSeeds(NotEnoughSeedsException cause) {
    if (cause.getAnswered() >= cause.getWanted()) {
      return new FailureAnalysis(
          "Memberlist could not join the cluster: " + cause.getMessage() + ".",
          "Allow those members on this node, or set 'memberlist.join.fail-fast' to false to start"
              + " anyway.",
          cause);
    }
    return joinTimedOut(
        "only %s of the seeds answered, but 'memberlist.join.min-seeds' is %s."
            .formatted(cause.getAnswered(), cause.getWanted()),
        cause.getFailures(),
        cause);
  }

  private FailureAnalysis joinTimedOut(String what, List<SeedFailure> failures, Throwable cause) {
    return new FailureAnalysis(
        failures.stream()
            .map(MemberlistFailureAnalyzer::seed)
            .collect(
                Collectors.joining(
                    "",
                    "Memberlist could not join the cluster within "
                        + environment.getProperty("memberlist.join.timeout", "30s")
                        + ": "
                        + what,
                    "")),
        joinAction(failures),
        cause);
  }

  private String joinAction(List<SeedFailure> failures) {
    long byNameServers =
        failures.stream()
            .filter(failure -> failure.address() == null)
            .filter(failure -> failure.reason().contains("name server"))
            .count();
    var file = environment.getProperty("memberlist.dns-config-path", "/etc/resolv.conf");
    return (byNameServers > 0 ? NAME_SERVERS_ACTION.formatted(file) : "")
        + (byNameServers == 0 || byNameServers < failures.size() ? SEEDS_ACTION : "")
        + START_ANYWAY_ACTION;
  }

  private static String seed(SeedFailure failure) {
    var address = failure.address();
    var resolved =
        address == null || address.getAddress() == null
            ? ""
            : " (" + new Address(address, null) + ")";
    return "%n    - %s%s: %s".formatted(escape(failure.seed()), resolved, failure.reason());
  }

  private FailureAnalysis mismatch(ProtocolMismatchException cause) {
    var kind = cause.delegate() ? "delegate" : "protocol";
    var property =
        cause.delegate() ? "memberlist.delegate-protocol-version" : "memberlist.protocol-version";
    int own = environment.getProperty(property, Integer.class, cause.delegate() ? 0 : 2);
    var understood =
        cause.min() > cause.max()
            ? "no version is understood by all members"
            : "all members understand " + cause.min() + ".." + cause.max();
    return new FailureAnalysis(
        "Memberlist could not join: %s speaks %s version %s, this node %s; %s."
            .formatted(escape(cause.node()), kind, cause.current(), own, understood),
        cause.delegate()
            ? "Set 'memberlist.delegate-protocol-version', '-min' and '-max' so that the ranges"
                + " overlap."
            : "Set 'memberlist.protocol-version' to a version both understand.",
        cause);
  }
}
