package io.memberlist.internal.driver;

import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.log.LogText;
import io.memberlist.internal.node.Member;
import io.memberlist.metrics.Metric;
import io.memberlist.transport.StreamConnection;
import io.memberlist.transport.StreamListener;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Gives each stream that a peer opens a thread of its own, as long as there are not too many. */
final class StreamAcceptor implements StreamListener {

  /** Streams of peers that watch this process: one as a rule, more while many start. */
  private static final int MAX_STANDING = 32;

  /** Peers close them after a minute. What is older belongs to a machine that has vanished. */
  private static final long MAX_AGE = TimeUnit.MINUTES.toNanos(2);

  private final Member member;
  private final ThreadedPlace place;
  private final int limit;
  private final Set<TimedStream> standing = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean lookingForRoom = new AtomicBoolean();
  private final AtomicInteger accepted = new AtomicInteger();

  StreamAcceptor(Member member, ThreadedPlace place) {
    this.member = member;
    this.place = place;
    this.limit = member.config().limits().streams();
  }

  @Override
  public void onStream(StreamConnection connection) {
    member.measurements().count(Metric.TCP_ACCEPT);
    long deadline = place.nanos() + member.config().tcpTimeout().toNanos();
    if (accepted.incrementAndGet() > limit) {
      reject(connection, "more than " + limit + " streams at once");
      return;
    }
    try {
      place.execute(() -> serve(connection, deadline));
    } catch (RejectedExecutionException e) {
      reject(connection, "no thread");
    }
  }

  private void reject(StreamConnection connection, String why) {
    accepted.decrementAndGet();
    if (!place.closed()) {
      member.measurements().count(Metric.STREAMS_REFUSED_BUSY);
      var from = connection.remoteAddress();
      place
          .logs()
          .transport()
          .about(
              LogText.host(from) + why,
              Level.ERROR,
              "Closed stream from " + LogText.of(from) + ": " + why);
    }
    place.timed(connection).close();
  }

  private void serve(StreamConnection connection, long deadline) {
    var from = connection.remoteAddress();
    var stream = place.timed(connection);
    try {
      place.logs().transport().log(Level.DEBUG, "Stream from " + LogText.of(from));
      stream.deadline(deadline);
      member.serve(stream).join();
    } catch (Throwable e) {
      place
          .logs()
          .transport()
          .about(
              LogText.host(from) + e,
              Level.ERROR,
              "Stream from " + LogText.of(from) + " failed: " + e);
    } finally {
      if (!stream.staying() || !keep(stream)) {
        stream.close();
      }
      accepted.decrementAndGet();
    }
  }

  /**
   * Needs no thread: the system closes it with the process. False if there are enough of them. Only
   * one thread at a time looks for room, so that a rush of peers does not queue up here.
   */
  private boolean keep(TimedStream stream) {
    if (add(stream)) {
      return true;
    }
    if (!lookingForRoom.compareAndSet(false, true)) {
      return false;
    }
    try {
      standing.removeIf(TimedStream::closeIfEnded);
    } finally {
      lookingForRoom.set(false);
    }
    return add(stream);
  }

  private synchronized boolean add(TimedStream stream) {
    if (standing.size() >= MAX_STANDING) {
      return false;
    }
    place.later(
        place.nanos() + MAX_AGE,
        () -> {
          stream.close();
          standing.remove(stream);
        });
    return standing.add(stream);
  }
}
