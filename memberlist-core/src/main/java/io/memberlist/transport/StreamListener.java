package io.memberlist.transport;

/** Handles accepted streams. Implementations must not block. */
@FunctionalInterface
public interface StreamListener {

  /** Called when a stream is accepted. The listener takes ownership of it. */
  void onStream(StreamConnection connection);
}
