package io.memberlist.spring.internal.actuate;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.spring.autoconfigure.NodeTags;
import io.memberlist.spring.internal.instances.ServiceTags;
import io.memberlist.spring.internal.node.join.JoinBoard;
import io.memberlist.spring.internal.node.join.Seeds;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Lists the instances' actuators in the format of Prometheus' {@code http_sd_configs}. Instances
 * that are not ready or have just failed are included, because Prometheus reports {@code up == 0}
 * only for listed targets.
 */
final class PrometheusTargets {

  private static final Duration FAILED_ARE_LISTED = Duration.ofMinutes(5);
  private static final String META = "__meta_memberlist_";
  private static final int MAX_PORT = 65_535;

  private PrometheusTargets() {}

  /**
   * Throws if this instance may not know all members. After an error Prometheus keeps its targets,
   * whereas an incomplete list would replace them.
   */
  static void requireComplete(Memberlist memberlist, JoinBoard board, Seeds seeds) {
    boolean knowsAll = memberlist.numMembers() > 1 || board.isSettled() || !seeds.any();
    if (memberlist.status() != Memberlist.Status.RUNNING || !knowsAll) {
      throw EndpointException.of(
          EndpointException.UNAVAILABLE,
          "This instance has not joined its cluster, or has left it. Ask another one.",
          null);
    }
  }

  static List<Map<String, Object>> of(Memberlist memberlist, Instant now) {
    var byName = Comparator.comparing(Node::name);
    var nodes = new ArrayList<>(memberlist.members().stream().sorted(byName).toList());
    memberlist.missing().stream()
        .filter(node -> node.stateChange().plus(FAILED_ARE_LISTED).isAfter(now))
        .sorted(Comparator.comparing(Node::stateChange).reversed())
        .forEach(nodes::add);
    var groups = new LinkedHashMap<String, Map<String, Object>>();
    for (var node : nodes) {
      var target = target(node);
      if (target != null) {
        // If a live member has taken over a failed member's address, the live one wins.
        groups.putIfAbsent(
            target, new TreeMap<>(Map.of("targets", List.of(target), "labels", labels(node))));
      }
    }
    return List.copyOf(groups.values());
  }

  /**
   * Returns {@code host:port}, or null if the member announces no application or no valid address.
   */
  private static @Nullable String target(Node node) {
    var tags = node.tags();
    var port =
        tags.getOrDefault(ServiceTags.MANAGEMENT_PORT, tags.getOrDefault(ServiceTags.PORT, ""));
    try {
      int number = Integer.parseInt(port);
      var host = tags.getOrDefault(ServiceTags.HOST, node.host());
      return number < 1 || number > MAX_PORT || !tags.containsKey(ServiceTags.APP)
          ? null
          : new URI("http", null, host, number, null, null, null).getHost() + ":" + number;
    } catch (NumberFormatException | URISyntaxException _) {
      return null;
    }
  }

  private static Map<String, String> labels(Node node) {
    var tags = node.tags();
    var labels = new TreeMap<String, String>();
    tags.forEach((name, value) -> {
      if (!name.startsWith(NodeTags.RESERVED)) {
        labels.put(META + "tag_" + name.replaceAll("[^a-zA-Z0-9_]", "_"), value);
      }
    });
    var secure = "1".equals(tags.get(ServiceTags.SECURE)) ? "https" : "http";
    var scheme = tags.getOrDefault(ServiceTags.MANAGEMENT_SCHEME, secure);
    var path = tags.getOrDefault(ServiceTags.MANAGEMENT_PATH, "/actuator");
    labels.put("__scheme__", scheme.equals("https") ? scheme : "http");
    labels.put("__metrics_path__", (path.equals("/") ? "" : path) + "/prometheus");
    labels.put(META + "application", tags.getOrDefault(ServiceTags.APP, ""));
    labels.put(META + "name", node.name());
    labels.put(META + "state", node.state().name().toLowerCase(Locale.ROOT));
    labels.put(META + "ready", String.valueOf(!"0".equals(tags.get(ServiceTags.UP))));
    return labels;
  }
}
