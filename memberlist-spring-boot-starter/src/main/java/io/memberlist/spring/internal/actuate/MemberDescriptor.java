package io.memberlist.spring.internal.actuate;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeDetails;
import io.memberlist.NodeState;
import io.memberlist.Tags;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * Description of a node. The last three components appear only when a single node is requested.
 *
 * @param name the unique node name
 * @param address {@code host:port}
 * @param state {@code ALIVE}, {@code SUSPECT}, {@code DEAD} or {@code LEFT}
 * @param local whether it is the local node
 * @param incarnation the node's incarnation number, from 0 to 4294967295
 * @param since instant of the last change of state
 * @param rtt round-trip time of the last direct ping answered
 * @param tags the tags, if the metadata is a tag map
 * @param meta the metadata, if any
 * @param protocol versions of the membership protocol
 * @param delegateProtocol versions of the application's protocol
 * @param bind the bind address, for the local node only
 * @param probe probe results, for remote nodes only
 * @param suspicion details, for suspected nodes only
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MemberDescriptor(
    String name,
    String address,
    String state,
    boolean local,
    long incarnation,
    String since,
    @Nullable String rtt,
    @Nullable Map<String, String> tags,
    @Nullable Meta meta,
    Versions protocol,
    Versions delegateProtocol,
    @Nullable Bind bind,
    @Nullable Probe probe,
    @Nullable Suspicion suspicion)
    implements OperationResponseBody {

  /**
   * A node's raw metadata.
   *
   * @param bytes the length in bytes
   * @param base64 the content in base64
   * @param text the content as a string, if it is printable and not a tag map
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Meta(int bytes, String base64, @Nullable String text) {}

  /** The lowest and highest protocol version that a node supports, and the one it uses. */
  public record Versions(int min, int max, int current) {}

  /**
   * Where the local node listens.
   *
   * @param address IP address
   * @param port the port for both packets and streams
   * @param advertiseReason why the advertised address was chosen
   */
  public record Bind(String address, int port, String advertiseReason) {}

  /**
   * The results of probing a node.
   *
   * @param lastAck when it last answered a direct ping
   * @param failures the number of consecutive unanswered probes
   * @param streamOnly whether it answered the last probe only over a stream (TCP)
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Probe(@Nullable String lastAck, int failures, boolean streamOnly) {}

  /**
   * Details of a suspected failure.
   *
   * @param accusers the first node known to suspect the member, and those whose confirmation
   *     shortened the timeout
   * @param deadline when it is currently due to be declared dead
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Suspicion(List<String> accusers, @Nullable String deadline) {}

  /** Describes a node without the details. */
  static MemberDescriptor of(Node node, Memberlist memberlist) {
    return of(node, memberlist, null, null, null);
  }

  /** Describes the nodes in the given states, the local node first and the rest by name. */
  static List<MemberDescriptor> all(Memberlist memberlist, Set<NodeState> states) {
    var local = memberlist.config().name();
    return memberlist.allNodes().stream()
        .filter(node -> states.contains(node.state()))
        .sorted(
            Comparator.comparing((Node node) -> !node.name().equals(local))
                .thenComparing(Node::name))
        .map(node -> of(node, memberlist))
        .toList();
  }

  /** Describes a node with its bind address, probe results or suspicion. */
  static MemberDescriptor detailed(Node node, Memberlist memberlist) {
    if (!node.name().equals(memberlist.config().name())) {
      var details = memberlist.details(node.name()).orElse(null);
      return of(
          node,
          memberlist,
          null,
          details == null ? null : probe(details),
          details == null || node.state() != NodeState.SUSPECT ? null : suspicion(details));
    }
    var config = memberlist.config();
    return of(
        node,
        memberlist,
        memberlist.status() == Memberlist.Status.STOPPED
            ? null
            : new Bind(
                config.bindAddr(), config.bindPort(), memberlist.advertisedAddress().reason()),
        null,
        null);
  }

  private static Probe probe(NodeDetails details) {
    return new Probe(
        IsoInstants.formatOrNull(details.lastAck()), details.failedProbes(), details.streamOnly());
  }

  private static Suspicion suspicion(NodeDetails details) {
    return new Suspicion(details.accusers(), IsoInstants.formatOrNull(details.suspicionDeadline()));
  }

  private static MemberDescriptor of(
      Node node,
      Memberlist memberlist,
      @Nullable Bind bind,
      @Nullable Probe probe,
      @Nullable Suspicion suspicion) {
    boolean local = node.name().equals(memberlist.config().name());
    var rtt = local ? null : node.lastRtt();
    var v = node.versions();
    boolean tagged = Tags.isTagMap(node.meta());
    return new MemberDescriptor(
        node.name(),
        node.addressText(),
        node.state().name(),
        local,
        node.incarnation(),
        IsoInstants.format(node.stateChange()),
        rtt == null ? null : rtt.toString(),
        tagged ? node.tags() : null,
        node.meta().length == 0 ? null : meta(node.meta(), tagged),
        new Versions(v.min(), v.max(), v.current()),
        new Versions(v.delegateMin(), v.delegateMax(), v.delegateCurrent()),
        bind,
        probe,
        suspicion);
  }

  private static Meta meta(byte[] meta, boolean tagged) {
    return new Meta(
        meta.length, Base64.getEncoder().encodeToString(meta), tagged ? null : printable(meta));
  }

  private static @Nullable String printable(byte[] bytes) {
    try {
      var text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      return text.codePoints().noneMatch(Character::isISOControl) ? text : null;
    } catch (CharacterCodingException _) {
      return null;
    }
  }
}
