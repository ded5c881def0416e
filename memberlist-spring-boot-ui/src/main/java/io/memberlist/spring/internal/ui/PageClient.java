package io.memberlist.spring.internal.ui;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The connection to one open page. Frames wait in a bounded queue, and a writer task runs while it
 * is not empty. Thread-safe.
 */
final class PageClient {

  private static final int MAX_EVENTS = 64;
  private static final int MAX_BYTES = 256 * 1024;
  private static final long SLOW_TIMEOUT_MILLIS = 15_000;
  private static final long HEARTBEAT_INTERVAL_MILLIS = 10_000;
  private static final long MAX_AGE_MILLIS = Duration.ofMinutes(30).toMillis();
  private static final long NOT_BEHIND = -1;
  private static final int INTERRUPTIONS = 500;
  private static final Frame HEARTBEAT = new Frame(null, "", "");
  private static final Frame SLOW = new Frame(null, "bye", "{\"reason\":\"slow\"}");

  private final String view;
  private final boolean traffic;
  private final PageSink sink;
  private final Executor writers;
  private final long openedAt;
  private final Deque<Frame> initialFrames = new ArrayDeque<>();
  private final Deque<Frame> queue = new ArrayDeque<>();
  private int bytes;
  private boolean writing;
  private long framesWritten;
  private boolean closing;
  private boolean closed;
  private long behindSince = NOT_BEHIND;
  private long lastSent;
  private long framesAtLastCheck;
  private long lastProgressAt;
  private @Nullable Thread writer;

  /**
   * Creates a client with an empty queue.
   *
   * @param traffic whether the page shows individual messages
   */
  PageClient(String view, boolean traffic, PageSink sink, Executor writers, long now) {
    this.view = view;
    this.traffic = traffic;
    this.sink = sink;
    this.writers = writers;
    openedAt = now;
    lastSent = now;
    lastProgressAt = now;
  }

  String view() {
    return view;
  }

  /**
   * Sends the first frames regardless of their size, because later ones are useless without them.
   */
  synchronized void sendInitial(List<Frame> frames, long now) {
    if (!closed && !closing) {
      initialFrames.addAll(frames);
      startWriter(now);
    }
  }

  /** Queues a frame. If the queue is full, it is dropped and the client later gets a full state. */
  synchronized void offer(Frame frame, long now) {
    if (closed || closing || behindSince != NOT_BEHIND) {
      return;
    }
    if (queue.size() >= MAX_EVENTS || bytes + frame.bytes() > MAX_BYTES) {
      if (!queue.isEmpty()) {
        queue.clear();
        bytes = 0;
        behindSince = now;
        return;
      }
    }
    add(frame, now);
  }

  boolean traffic() {
    return traffic;
  }

  /** Returns whether the client is open and everything has been written. */
  synchronized boolean idle() {
    return !closed && !closing && !writing && initialFrames.isEmpty() && queue.isEmpty();
  }

  /** Sends a comment if nothing was sent for a while. */
  void heartbeat(long now) {
    if (now - lastSent >= HEARTBEAT_INTERVAL_MILLIS && idle()) {
      offer(HEARTBEAT, now);
    }
  }

  private void add(Frame frame, long now) {
    queue.addLast(frame);
    bytes += frame.bytes();
    startWriter(now);
  }

  private void startWriter(long now) {
    lastSent = now;
    if (!writing) {
      writing = true;
      lastProgressAt = now;
      try {
        writers.execute(this::drain);
      } catch (OutOfMemoryError _) {
        // The pool has no queue, so nobody will write. The browser reconnects, and catches up.
        writing = false;
        abort();
      }
    }
  }

  /**
   * Returns true once after the client has fallen behind and drained its queue. It then needs a
   * full state.
   */
  synchronized boolean caughtUp() {
    if (behindSince != NOT_BEHIND && !writing) {
      behindSince = NOT_BEHIND;
      return true;
    }
    return false;
  }

  /**
   * Returns whether the client has been behind, or stuck in one write, for too long. It must be
   * called on every tick, because progress is measured between calls.
   */
  synchronized boolean tooSlow(long now) {
    if (!writing || framesWritten != framesAtLastCheck) {
      framesAtLastCheck = framesWritten;
      lastProgressAt = now;
    }
    boolean behind = behindSince != NOT_BEHIND && now - behindSince > SLOW_TIMEOUT_MILLIS;
    return !closed && (behind || now - lastProgressAt > SLOW_TIMEOUT_MILLIS);
  }

  /**
   * Replaces the queue of a slow client with a final {@code bye}. The second call aborts the
   * connection.
   */
  void disconnectSlow(long now) {
    synchronized (this) {
      if (!closing) {
        initialFrames.clear();
        queue.clear();
        bytes = 0;
        behindSince = NOT_BEHIND;
        lastProgressAt = now;
        closeAfter(SLOW, now);
        return;
      }
    }
    abort();
  }

  /** Returns whether the stream has reached its maximum age. */
  boolean expired(long now) {
    return now - openedAt >= MAX_AGE_MILLIS;
  }

  /** Closes the stream after the queued frames. The browser then reconnects. */
  void renew(long now) {
    closeAfter(HEARTBEAT, now);
  }

  /** Queues a last frame, after which the stream is closed. */
  synchronized void closeAfter(Frame lastFrame, long now) {
    if (!closed && !closing) {
      add(lastFrame, now);
      closing = true;
    }
  }

  /**
   * Closes the client without waiting for a blocked write. The writer is interrupted and closes the
   * connection itself, because closing it from another thread could block as well. Call this again
   * while the client is {@link #stuck()}.
   */
  synchronized void abort() {
    boolean open = !closed;
    closed = true;
    initialFrames.clear();
    queue.clear();
    if (writer != null) {
      // Tomcat ignores an interrupt during a wait. Only one between two waits aborts the write.
      for (int i = 0; i < INTERRUPTIONS; i++) {
        writer.interrupt();
      }
    } else if (open && !writing) {
      sink.close();
    }
  }

  /** Returns whether a write is still blocked although the client is closed. */
  synchronized boolean stuck() {
    return closed && writer != null;
  }

  synchronized boolean closed() {
    return closed;
  }

  private void drain() {
    synchronized (this) {
      writer = Thread.currentThread();
    }
    for (var frame = next(); frame != null; frame = next()) {
      if (!trySend(frame)) {
        return;
      }
    }
  }

  private boolean trySend(Frame frame) {
    try {
      if (frame == HEARTBEAT) {
        sink.heartbeat();
      } else {
        sink.send(frame);
      }
      countWritten();
      return true;
    } catch (IOException | RuntimeException _) {
      close();
      return false;
    }
  }

  private synchronized void countWritten() {
    framesWritten++;
  }

  private @Nullable Frame next() {
    synchronized (this) {
      var first = initialFrames.pollFirst();
      if (first != null) {
        return first;
      }
      var frame = queue.pollFirst();
      if (frame != null) {
        bytes -= frame.bytes();
        return frame;
      }
      writing = false;
      writer = null;
      if (!closing && !closed) {
        return null;
      }
    }
    close();
    return null;
  }

  private void close() {
    synchronized (this) {
      closed = true;
      initialFrames.clear();
      queue.clear();
      writing = false;
      writer = null;
    }
    sink.close();
  }
}
