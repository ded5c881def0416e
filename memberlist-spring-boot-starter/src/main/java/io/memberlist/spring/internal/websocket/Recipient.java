package io.memberlist.spring.internal.websocket;

import org.jspecify.annotations.Nullable;

/**
 * Specifies who gets a relayed message on the other instances.
 *
 * @param broker whether the simple broker gets it
 * @param users whether the handler of user destinations gets it
 * @param session the only session that may get it, or null
 */
record Recipient(boolean broker, boolean users, @Nullable String session) {

  static final Recipient ALL = new Recipient(true, true, null);
  static final Recipient BROKER = new Recipient(true, false, null);
  static final Recipient USERS = new Recipient(false, true, null);

  static Recipient session(String id) {
    return new Recipient(false, true, id);
  }
}
