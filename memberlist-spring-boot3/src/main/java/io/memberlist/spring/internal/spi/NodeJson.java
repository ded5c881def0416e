package io.memberlist.spring.internal.spi;

import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.Tags;
import io.memberlist.internal.net.IpAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The JSON of a {@link Node}, for both versions of Jackson. Its fields are named as in the actuator
 * endpoint, whatever the mapper's settings.
 */
public final class NodeJson {

  private NodeJson() {}

  /**
   * Returns the fields in their order. A value is a string, a number, a boolean or a map of such.
   */
  public static Map<String, Object> fields(Node node) {
    var fields = new LinkedHashMap<String, Object>();
    var tags = node.tags();
    fields.put("name", node.name());
    fields.put("address", node.addressText());
    fields.put("state", node.state().name());
    fields.put("tags", tags);
    fields.put("incarnation", node.incarnation());
    fields.put("since", node.stateChange().toString());
    var rtt = node.lastRtt();
    if (rtt != null) {
      fields.put("rtt", rtt.toString());
    }
    var v = node.versions();
    fields.put("protocol", versions(v.min(), v.max(), v.current()));
    fields.put("delegateProtocol", versions(v.delegateMin(), v.delegateMax(), v.delegateCurrent()));
    // Equality compares bytes, so these follow where the text above would give other ones.
    if (!Arrays.equals(node.meta(), Tags.encode(tags))) {
      fields.put("metaBase64", Base64.getEncoder().encodeToString(node.meta()));
    }
    if (IpAddress.isMapped(node.addressBytes())) {
      fields.put("ipv4Mapped", true);
    }
    return fields;
  }

  private static Map<String, Object> versions(int min, int max, int current) {
    var versions = new LinkedHashMap<String, Object>();
    versions.put("min", min);
    versions.put("max", max);
    versions.put("current", current);
    return versions;
  }

  /**
   * Reads a node.
   *
   * @param at returns the text of the value at a JSON pointer, or null if there is none
   * @throws RuntimeException if a field is missing or malformed
   */
  public static Node read(Function<String, @Nullable String> at, Map<String, String> tags) {
    Function<String, String> text = pointer -> Objects.requireNonNull(at.apply(pointer), pointer);
    var address = text.apply("/address");
    int colon = address.lastIndexOf(':');
    var ip = IpAddress.parse(address.substring(0, colon).replace("[", "").replace("]", ""));
    Objects.requireNonNull(ip, "/address");
    boolean mapped = Boolean.parseBoolean(at.apply("/ipv4Mapped"));
    var meta = at.apply("/metaBase64");
    var rtt = at.apply("/rtt");
    return new Node(
        text.apply("/name"),
        mapped ? IpAddress.mapped(ip) : ip,
        Integer.parseInt(address.substring(colon + 1)),
        meta == null ? Tags.encode(tags) : Base64.getDecoder().decode(meta),
        NodeState.valueOf(text.apply("/state")),
        Long.parseLong(text.apply("/incarnation")),
        Instant.parse(text.apply("/since")),
        new Node.Versions(
            Integer.parseInt(text.apply("/protocol/min")),
            Integer.parseInt(text.apply("/protocol/max")),
            Integer.parseInt(text.apply("/protocol/current")),
            Integer.parseInt(text.apply("/delegateProtocol/min")),
            Integer.parseInt(text.apply("/delegateProtocol/max")),
            Integer.parseInt(text.apply("/delegateProtocol/current"))),
        rtt == null ? null : Duration.parse(rtt));
  }
}
