package io.memberlist.spring.internal.discovery;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.memberlist.Node;
import io.memberlist.spring.internal.instances.ServiceTags;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/** A member that offers a service. Safe to keep and to share. */
public final class MemberlistServiceInstance implements ServiceInstance {

  private static final int MAX_PORT = 65_535;

  /** Maps tags to the metadata names that Spring Boot Admin reads. */
  private static final Map<String, String> MANAGEMENT_METADATA =
      Map.of(
          ServiceTags.MANAGEMENT_PORT, "management.port",
          ServiceTags.MANAGEMENT_SCHEME, "management.scheme",
          ServiceTags.MANAGEMENT_PATH, "management.context-path");

  private final Node node;
  // Hidden from JSON, because it refers to the Memberlist, which holds the encryption key.
  @JsonIgnore private final UnaryOperator<Node> rttSource;
  private final String serviceId;
  private final URI uri;
  private final Map<String, String> metadata;

  private MemberlistServiceInstance(
      Node node,
      UnaryOperator<Node> rttSource,
      String serviceId,
      URI uri,
      Map<String, String> metadata) {
    this.node = node;
    this.rttSource = rttSource;
    this.serviceId = serviceId;
    this.uri = uri;
    this.metadata = metadata;
  }

  /** Returns the instance that the tags describe, or empty if they describe no service. */
  static Optional<MemberlistServiceInstance> of(Node node, Map<String, String> tags) {
    var serviceId = tags.getOrDefault(ServiceTags.APP, "");
    var port = tags.get(ServiceTags.PORT);
    if (serviceId.isEmpty() || port == null) {
      return Optional.empty();
    }
    try {
      int number = Integer.parseInt(port);
      if (number < 1 || number > MAX_PORT) {
        return Optional.empty();
      }
      var scheme = "1".equals(tags.get(ServiceTags.SECURE)) ? "https" : "http";
      var host = tags.getOrDefault(ServiceTags.HOST, node.host());
      var uri = new URI(scheme, null, host, number, null, null, null);
      return Optional.of(
          new MemberlistServiceInstance(
              node, UnaryOperator.identity(), serviceId, uri, metadata(tags)));
    } catch (NumberFormatException | URISyntaxException _) {
      return Optional.empty(); // a member with a malformed host or port cannot be called
    }
  }

  /** Returns whether the member accepts traffic. */
  static boolean isUp(Node node) {
    return !"0".equals(node.tags().get(ServiceTags.UP));
  }

  /** Returns a copy that takes current round-trip times from the given source. */
  MemberlistServiceInstance withRttSource(UnaryOperator<Node> source) {
    return new MemberlistServiceInstance(node, source, serviceId, uri, metadata);
  }

  /** Returns the metadata of an instance that has these tags. */
  static Map<String, String> metadata(Map<String, String> tags) {
    var metadata = new TreeMap<>(tags);
    metadata.keySet().removeIf(name -> name.startsWith("boot."));
    MANAGEMENT_METADATA.forEach((tag, name) -> {
      if (tags.containsKey(tag)) {
        metadata.putIfAbsent(name, tags.get(tag));
      }
    });
    return Map.copyOf(metadata);
  }

  /**
   * Returns a snapshot of the member at the time of the lookup. Only its round-trip time may be
   * from another lookup.
   */
  public Node getNode() {
    return rttSource.apply(node);
  }

  /** Returns the name of the node. */
  @Override
  public String getInstanceId() {
    return node.name();
  }

  @Override
  public String getServiceId() {
    return serviceId;
  }

  /** Returns the host name or IP address. An IPv6 address is in brackets, for use in URLs. */
  @Override
  public String getHost() {
    return uri.getHost();
  }

  @Override
  public int getPort() {
    return uri.getPort();
  }

  @Override
  public boolean isSecure() {
    return uri.getScheme().equals("https");
  }

  @Override
  public String getScheme() {
    return uri.getScheme();
  }

  @Override
  public URI getUri() {
    return uri;
  }

  /**
   * Returns the member's tags, except the starter's own {@code boot.*} tags. The map also has
   * {@code management.port} if the actuator's port differs from {@link #getPort}, {@code
   * management.scheme} if it has its own server whose scheme differs from {@link #getScheme}, and
   * {@code management.context-path} if its path is not {@code /actuator}.
   */
  @Override
  public Map<String, String> getMetadata() {
    return metadata;
  }

  /** Compares the node name, service id, URI and metadata. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof MemberlistServiceInstance that
        && node.name().equals(that.node.name())
        && serviceId.equals(that.serviceId)
        && uri.equals(that.uri)
        && metadata.equals(that.metadata);
  }

  @Override
  public int hashCode() {
    return 31 * node.name().hashCode() + uri.hashCode();
  }

  @Override
  public String toString() {
    return serviceId + " at " + uri + " (" + node.name() + ")";
  }
}
