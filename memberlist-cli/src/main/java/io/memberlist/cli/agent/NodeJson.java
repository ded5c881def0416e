package io.memberlist.cli.agent;

import io.memberlist.Node;
import io.memberlist.cli.Blob;
import io.memberlist.cli.Json;
import java.util.List;
import java.util.Locale;

/** Converts members to JSON for command output. */
public final class NodeJson {

  private NodeJson() {}

  /** Returns the member's name, address, state, protocol versions and metadata. */
  public static Json of(Node node) {
    var v = node.versions();
    var json =
        Json.object()
            .put("name", node.name())
            .put("addr", node.host())
            .put("addrLen", node.addressBytes().length)
            .put("port", node.port())
            .put("state", node.state().name().toLowerCase(Locale.ROOT))
            .put(
                "vsn",
                List.of(
                    v.min(),
                    v.max(),
                    v.current(),
                    v.delegateMin(),
                    v.delegateMax(),
                    v.delegateCurrent()));
    return Blob.put(json, "meta", node.meta());
  }

  /** Returns the fields of {@link #of(Node)} plus the incarnation. */
  public static Json withIncarnation(Node node) {
    return of(node).put("incarnation", node.incarnation());
  }

  /** Converts each member with {@link #of(Node)}. */
  public static List<Json> of(List<Node> nodes) {
    return nodes.stream().map(NodeJson::of).toList();
  }
}
