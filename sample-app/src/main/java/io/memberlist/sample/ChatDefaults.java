package io.memberlist.sample;

import java.util.List;
import java.util.Map;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;

/**
 * Enables the chat across instances where that is safe. Without encryption, anyone who can reach
 * the gossip port could write to the browsers, so the starter requires a key or {@code
 * memberlist.trusted-network}.
 *
 * <p>The sample has no built-in key, because a published key protects nothing, and Go programs
 * could not join without it. By default it trusts the network only if its node is bound to a
 * loopback address. Otherwise, without a key, each instance has its own chat.
 *
 * <p>Your application does not need this class: set {@code memberlist.websocket.enabled} and {@code
 * memberlist.secret-key}.
 */
final class ChatDefaults {

  static final String ENABLED = "memberlist.websocket.enabled";
  private static final String TRUSTED = "memberlist.trusted-network";

  private ChatDefaults() {}

  static Map<String, Object> of(Binder binder) {
    if (refusesOutsiders(binder) || binder.bind(TRUSTED, Boolean.class).orElseGet(() -> false)) {
      return Map.of(ENABLED, true);
    }
    boolean loopback = text(binder, "memberlist.bind-addr").matches("127(\\.\\d+){3}");
    // ENABLED must be false rather than unset: the sample's AOT build was made with it true, and
    // would otherwise refuse to start without a key.
    return loopback && !binder.bind(TRUSTED, Boolean.class).isBound()
        ? Map.of(ENABLED, true, TRUSTED, true)
        : Map.of(ENABLED, false);
  }

  private static boolean refusesOutsiders(Binder binder) {
    var keys = binder.bind("memberlist.encryption.keys", Bindable.listOf(String.class));
    boolean hasKey =
        !text(binder, "memberlist.secret-key").isBlank() || !keys.orElseGet(List::of).isEmpty();
    return hasKey
        && binder.bind("memberlist.gossip-verify-incoming", Boolean.class).orElseGet(() -> true);
  }

  private static String text(Binder binder, String property) {
    return binder.bind(property, String.class).orElseGet(() -> "");
  }
}
