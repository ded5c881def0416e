package io.memberlist.internal.driver;

import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.log.LogText;
import io.memberlist.internal.node.Member;
import io.memberlist.metrics.Metric;
import io.memberlist.transport.StreamConnection;
import io.memberlist.transport.StreamListener;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/** Gives each stream that a peer opens a thread of its own, as long as there are not too many. */
final class StreamAcceptor implements StreamListener {

  private final Member member;
  private final ThreadedPlace place;
  private final int limit;
  private final StandingStreams standing;
  private final AtomicInteger accepted = new AtomicInteger();

  StreamAcceptor(Member member, ThreadedPlace place) {
    this.member = member;
    this.place = place;
    this.limit = member.config().limits().streams();
    this.standing = new StandingStreams(place.deadlines, StandingStreams.MAX_AGE);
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
      if (!stream.staying() || !standing.keep(stream)) {
        stream.close();
      }
      accepted.decrementAndGet();
    }
  }
}
