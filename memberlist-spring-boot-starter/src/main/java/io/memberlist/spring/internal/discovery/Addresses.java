package io.memberlist.spring.internal.discovery;

import io.memberlist.Node;
import io.memberlist.spring.internal.instances.ServiceTags;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import org.springframework.cloud.client.ServiceInstance;

/** Normalizes HTTP addresses to {@code host:port}, so that they can be compared. */
final class Addresses {

  private Addresses() {}

  static String of(ServiceInstance instance) {
    return spell(String.valueOf(instance.getHost()), Integer.toString(instance.getPort()));
  }

  /**
   * Returns the HTTP addresses by which a member is known, including the one that another registry
   * lists.
   */
  static Set<String> of(Node node) {
    var tags = node.tags();
    var all = new HashSet<String>();
    var port = tags.get(ServiceTags.PORT);
    if (port != null) {
      all.add(spell(node.host(), port));
      all.add(spell(tags.getOrDefault(ServiceTags.HOST, node.host()), port));
    }
    var management = tags.get(ServiceTags.MANAGEMENT_PORT);
    if (management != null) {
      all.add(spell(node.host(), management));
    }
    var alias = tags.getOrDefault(ServiceTags.ALIAS, "");
    int colon = alias.lastIndexOf(':');
    if (colon > 0) {
      all.add(spell(alias.substring(0, colon), alias.substring(colon + 1)));
    }
    return all;
  }

  private static String spell(String host, String port) {
    var name = host.toLowerCase(Locale.ROOT).replace("[", "").replace("]", "");
    return (name.equals("localhost") ? "127.0.0.1" : name) + ":" + port;
  }
}
