package io.memberlist.spring.internal.ui;

import io.memberlist.internal.node.JoinProgressSource;

/** Writes the join status as JSON. */
final class JoinJson {

  private JoinJson() {}

  static String of(JoinProgressSource join) {
    var status = join.get();
    var json =
        new JsonWriter()
            .object()
            .field("joined", status.joined())
            .field("attempts", status.attempts())
            .field("seeds", status.seeds());
    if (!status.joined()) {
      json.field("failures", status.failures()).field("refused", join.wasRefused());
    }
    var next = status.nextAttempt();
    if (next != null) {
      json.field("nextAttempt", next.toEpochMilli());
    }
    return json.endObject().toString();
  }
}
