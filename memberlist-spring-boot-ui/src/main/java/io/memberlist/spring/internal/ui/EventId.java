package io.memberlist.spring.internal.ui;

import org.jspecify.annotations.Nullable;

/**
 * Parses event ids of the form {@code <instance>-<seq>}, where the instance is random for each hub.
 */
final class EventId {

  private EventId() {}

  /**
   * Returns the sequence number to resume after, or -1 if the id is malformed or from another hub.
   */
  static long after(@Nullable String id, String instance) {
    if (id == null || !id.startsWith(instance + "-")) {
      return -1;
    }
    try {
      return Long.parseUnsignedLong(id, instance.length() + 1, id.length(), 10);
    } catch (NumberFormatException _) {
      return -1;
    }
  }
}
