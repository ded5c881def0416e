package io.memberlist.spring.ui;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * One open page: a bounded queue, and a task that writes while there is something to write.
 * Thread-safe.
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
   * A page that has been sent nothing.
   *
   * @param traffic whether it wants to see single messages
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

  /** Sends what a stream begins with, however much that is: without it the rest is of no use. */
  synchronized void sendInitial(List<Frame> frames, long now) {
    if (!closed && !closing) {
      initialFrames.addAll(frames);
      startWriter(now);
    }
  }

  /** Queues an event; a full queue is dropped, and the client wants a whole state. */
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

  /** Whether all it was sent is written. */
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
      writers.execute(this::drain);
    }
  }

  /** Whether a whole state is wanted now: the client was behind and has written what it had. */
  synchronized boolean caughtUp() {
    if (behindSince != NOT_BEHIND && !writing) {
      behindSince = NOT_BEHIND;
      return true;
    }
    return false;
  }

  /**
   * Whether the client has been behind, or a single write has taken, for too long. To be asked all
   * the time: progress is what has changed since the last question.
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
   * Gives up a client that is too slow: the next thing it reads is a goodbye. One that has been
   * told so and does not read that either is cut off.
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

  /** Whether it is open for so long that the browser had better open another one. */
  boolean expired(long now) {
    return now - openedAt >= MAX_AGE_MILLIS;
  }

  /** Closes after what is queued; the browser comes back by itself. */
  void renew(long now) {
    closeAfter(HEARTBEAT, now);
  }

  /** Says goodbye after what is queued, then closes. */
  synchronized void closeAfter(Frame lastFrame, long now) {
    if (!closed && !closing) {
      add(lastFrame, now);
      closing = true;
    }
  }

  /**
   * Closes without waiting for a write that does not end: whoever writes is interrupted, and closes
   * the connection then. Nobody else touches it, since that could wait for the write, too. To be
   * called again while it is {@link #stuck()}.
   */
  synchronized void abort() {
    boolean open = !closed;
    closed = true;
    initialFrames.clear();
    queue.clear();
    if (writer != null) {
      // Tomcat waits on after an interruption; one that comes between two waits breaks the write
      // off
      for (int i = 0; i < INTERRUPTIONS; i++) {
        writer.interrupt();
      }
    } else if (open && !writing) {
      sink.close();
    }
  }

  /** Whether it is closed to us while a write to it still has not ended. */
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
    } catch (IOException | RuntimeException e) {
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
