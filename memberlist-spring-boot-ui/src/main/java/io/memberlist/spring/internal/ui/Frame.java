package io.memberlist.spring.internal.ui;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * One server-sent event, serialized once for all clients.
 *
 * @param id {@code instance-seq}, or null for an event that is not replayed after a reconnect
 * @param event the name of the event
 * @param data JSON on one line
 */
public record Frame(@Nullable String id, String event, String data) {

  /** Returns the size in UTF-8, by which queues are bounded. */
  int bytes() {
    return data.getBytes(StandardCharsets.UTF_8).length;
  }
}
