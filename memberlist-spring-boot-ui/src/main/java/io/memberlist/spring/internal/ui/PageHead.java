package io.memberlist.spring.internal.ui;

import io.memberlist.Config;
import io.memberlist.Keyring;
import org.jspecify.annotations.Nullable;

/**
 * Writes the {@code hello} event, which names the application and the protocol's settings.
 *
 * @param application the name of the application
 * @param traffic whether individual messages can be shown
 * @param endpoint the path of the actuator's endpoint; null unless it is exposed
 * @param operations the endpoint's URL relative to the page; null unless the page can send it
 *     operations
 */
public record PageHead(
    String application, boolean traffic, @Nullable String endpoint, @Nullable String operations) {

  private static final int VERSION = 1;

  private static final int PATCHES_PER_SECOND = 4;

  String json(String instance, long now, ClusterViews views) {
    var all = views.views();
    var own = all.getFirst();
    var config = own.memberlist().config();
    var json =
        new JsonWriter()
            .object()
            .field("v", VERSION)
            .field("instance", instance)
            .field("now", now)
            .field("mode", views.all() ? "all-views" : "one-view")
            .field("application", application)
            .field("self", own.name())
            .field("views", all.stream().map(ClusterViews.View::name).toList());
    json.name("limits")
        .object()
        .field("patchesPerSecond", PATCHES_PER_SECOND)
        .field("trafficPerSecond", traffic ? PATCHES_PER_SECOND * TrafficSample.MAX_MESSAGES : 0)
        .endObject();
    json.name("config").raw(config(config));
    if (!config.label().isEmpty()) {
      json.field("label", config.label());
    }
    int keys = own.memberlist().keyring().map(Keyring::size).orElse(0);
    json.name("encryption").object().field("enabled", keys > 0).field("keys", keys).endObject();
    json.field("endpoint", endpoint).field("operations", operations);
    return json.field("controls", views.controls()).endObject().toString();
  }

  private static String config(Config config) {
    return new JsonWriter()
        .object()
        .field("probeInterval", config.probeInterval().toMillis())
        .field("probeTimeout", config.probeTimeout().toMillis())
        .field("gossipInterval", config.gossipInterval().toMillis())
        .field("gossipNodes", config.gossipNodes())
        .field("suspicionMult", config.suspicionMult())
        .field("suspicionMaxTimeoutMult", config.suspicionMaxTimeoutMult())
        .field("indirectChecks", config.indirectChecks())
        .field("awarenessMax", config.awarenessMaxMultiplier())
        .field("retransmitMult", config.retransmitMult())
        .endObject()
        .toString();
  }
}
