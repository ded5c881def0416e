package io.memberlist.internal.driver;

import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.log.LogText;
import io.memberlist.internal.node.LocalNode;
import io.memberlist.metrics.Metric;
import io.memberlist.transport.StreamConnection;
import io.memberlist.transport.StreamListener;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/** Serves each incoming stream on a worker, and closes those beyond the configured limit. */
final class StreamAcceptor implements StreamListener {

  private final LocalNode localNode;
  private final ThreadedRuntime runtime;
  private final int maxStreams;
  private final StandingStreams standing;
  private final AtomicInteger activeStreams = new AtomicInteger();

  StreamAcceptor(LocalNode localNode, ThreadedRuntime runtime) {
    this.localNode = localNode;
    this.runtime = runtime;
    this.maxStreams = localNode.config().limits().streams();
    this.standing = new StandingStreams(runtime.deadlines, StandingStreams.MAX_AGE);
  }

  @Override
  public void onStream(StreamConnection connection) {
    localNode.measurements().count(Metric.TCP_ACCEPT);
    long deadline = runtime.nanoTime() + localNode.config().tcpTimeout().toNanos();
    if (activeStreams.incrementAndGet() > maxStreams) {
      reject(connection, "more than " + maxStreams + " streams at once");
      return;
    }
    try {
      runtime.execute(() -> serve(connection, deadline));
    } catch (RejectedExecutionException e) {
      reject(connection, "no thread");
    }
  }

  private void reject(StreamConnection connection, String reason) {
    activeStreams.decrementAndGet();
    if (!runtime.isClosed()) {
      localNode.measurements().count(Metric.STREAMS_REFUSED_BUSY);
      var from = connection.remoteAddress();
      runtime
          .logs()
          .transport()
          .logWithKey(
              LogText.host(from) + reason,
              Level.ERROR,
              "Closed stream from " + LogText.of(from) + ": " + reason);
    }
    runtime.toTimedStream(connection).close();
  }

  private void serve(StreamConnection connection, long deadline) {
    var from = connection.remoteAddress();
    var stream = runtime.toTimedStream(connection);
    try {
      runtime.logs().transport().log(Level.DEBUG, "Stream from " + LogText.of(from));
      stream.setDeadline(deadline);
      stream.reserveWith(standing::reserve);
      localNode.serve(stream).join();
    } catch (Throwable e) {
      runtime
          .logs()
          .transport()
          .logWithKey(
              LogText.host(from) + e,
              Level.ERROR,
              "Stream from " + LogText.of(from) + " failed: " + e);
    } finally {
      if (stream.isKeptOpen()) {
        standing.keep(stream);
      } else {
        stream.close();
      }
      activeStreams.decrementAndGet();
    }
  }
}
