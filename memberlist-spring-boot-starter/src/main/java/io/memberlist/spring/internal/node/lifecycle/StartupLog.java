package io.memberlist.spring.internal.node.lifecycle;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistConfigProperties.Preset;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs one line at startup with the node's name, address, seeds, label and encryption. */
final class StartupLog {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.lifecycle");

  private StartupLog() {}

  /**
   * Logs the line.
   *
   * @param memberlist a running node
   * @param preset the preset in use, or null if the application configured the node itself
   * @param seeds the configured seeds
   */
  static void log(Memberlist memberlist, @Nullable Preset preset, List<String> seeds) {
    var config = memberlist.config();
    var address = memberlist.localNode().addressText();
    var keyring = memberlist.keyring();
    int keys = keyring.isPresent() ? keyring.get().size() : 0;
    log.atInfo()
        .addKeyValue("memberlist.node", config.name())
        .addKeyValue("memberlist.address", address)
        .addKeyValue("memberlist.reason", memberlist.advertisedAddress().reason())
        .log(
            "Node {} started at {} ({}), preset={}, seeds={}, label={}, encryption={}",
            config.name(),
            address,
            memberlist.advertisedAddress().reason(),
            preset != null ? preset.name().toLowerCase(Locale.ROOT) : "own",
            seeds.isEmpty() ? "none" : seeds,
            config.label().isEmpty() ? "none" : config.label(),
            encryption(config, keys));
  }

  /** Describes the encryption, including the stages of enabling it in a running cluster. */
  private static String encryption(Config config, int keys) {
    if (keys == 0) {
      return "off";
    }
    var known = keys + (keys == 1 ? " key" : " keys");
    if (!config.gossipVerifyOutgoing()) {
      return "incoming only, " + known + "; messages are sent unencrypted";
    }
    return "on, "
        + known
        + (config.gossipVerifyIncoming() ? "" : "; unencrypted messages are accepted");
  }
}
