package io.memberlist.internal.core;

import io.memberlist.NodeState;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.table.NodeInfo;
import io.memberlist.internal.wire.Alive;
import io.memberlist.internal.wire.NodeAddress;

/** Checks alive messages against the allow list, the protocol versions and the alive delegate. */
final class AliveFilter {

  private final Hooks hooks;
  private final ChangeNotifier notifier;

  AliveFilter(Hooks hooks, ChangeNotifier notifier) {
    this.hooks = hooks;
    this.notifier = notifier;
  }

  /** Whether the allow list has both the sender and the announced address. */
  boolean sourceAllowed(Alive message, NodeAddress source) {
    boolean allowed =
        hooks.addressAllowed(source)
            && (!message.address().usable() || hooks.addressAllowed(message.address()));
    if (!allowed) {
      String text = "Dropped alive message of " + describe(message) + ", sent by " + source;
      notifier.log(Level.DEBUG, text + ": not an allowed network");
    }
    return allowed;
  }

  /** Whether the allow list has the address of a new or moved node. */
  boolean addressAllowed(Alive message) {
    return hooks.addressAllowed(message.address()) || ignore(message, "not an allowed network");
  }

  /** Whether the message's protocol versions are valid and the alive delegate accepts the node. */
  boolean admitted(Alive message, long now) {
    byte[] versions = message.versions();
    if (invalidVersions(versions)) {
      return ignore(
          message,
          "understands protocol versions " + (versions[0] & 255) + " to " + (versions[1] & 255));
    }
    if (!hooks.hasAliveDelegate()) {
      return true;
    }
    if (versions.length < NodeInfo.VERSIONS_LENGTH) {
      return ignore(message, "it has no protocol versions");
    }
    var candidate =
        NodeInfo.of(message)
            .toNode(NodeState.ALIVE, message.incarnation(), hooks.instant(now), null);
    return hooks.admits(candidate) || ignore(message, "refused by the alive delegate");
  }

  private static boolean invalidVersions(byte[] versions) {
    return versions.length >= 3
        && (versions[0] == 0 || versions[1] == 0 || (versions[0] & 255) > (versions[1] & 255));
  }

  /** Logs the reason and returns false. */
  private boolean ignore(Alive message, String reason) {
    notifier.log(Level.WARN, "Ignored alive message of " + describe(message) + ": " + reason);
    return false;
  }

  static String describe(Alive message) {
    return message.node() + " at " + message.address();
  }
}
