package io.memberlist.internal.core;

import io.memberlist.internal.wire.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Keeps rumours as messages, the newest for each name. */
final class RecordingRumours extends Broadcasts {

  final Map<String, Message> queued = new LinkedHashMap<>();
  final Map<String, Runnable> completions = new LinkedHashMap<>();
  final List<String> dropped = new ArrayList<>();
  @Nullable Message goodbye;

  RecordingRumours(ProtocolContext context) {
    super(context);
  }

  @Override
  void queue(String name, Message rumour, @Nullable Runnable done) {
    queued.remove(name);
    queued.put(name, rumour);
    if (done != null) {
      completions.put(name, done);
    }
  }

  @Override
  void queueLeave(String name, Message rumour, @Nullable Runnable done) {
    goodbye = rumour;
    queue(name, rumour, done);
  }

  @Override
  void drop(String name) {
    queued.remove(name);
    dropped.add(name);
  }

  /** Everything queued, oldest first, and empties the queue. */
  List<Message> take() {
    List<Message> messages = List.copyOf(queued.values());
    queued.clear();
    return messages;
  }
}
