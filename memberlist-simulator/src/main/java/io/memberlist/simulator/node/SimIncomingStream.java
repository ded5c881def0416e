package io.memberlist.simulator.node;

import io.memberlist.internal.net.IpAddress;
import io.memberlist.internal.node.NodeRuntime.IncomingStream;
import io.memberlist.simulator.network.SimStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A stream that a peer has opened in the virtual network; its whole request has come. */
final class SimIncomingStream implements IncomingStream {

  private final SimStream stream;
  private final byte[] request;
  private final World world;
  private final long responseDelayNanos;
  private boolean responded;

  /**
   * A stream that waits for its answer.
   *
   * @param responseDelayNanos how long it takes to answer, in nanoseconds
   */
  SimIncomingStream(SimStream stream, byte[] request, World world, long responseDelayNanos) {
    this.stream = stream;
    this.request = request;
    this.world = world;
    this.responseDelayNanos = responseDelayNanos;
  }

  @Override
  public InetSocketAddress remoteAddress() {
    return IpAddress.socketAddress(stream.source().ip(), stream.source().port());
  }

  @Override
  public InputStream input() {
    return new ByteArrayInputStream(request);
  }

  @Override
  public void setDeadline(long nanos) {
    // the peer has one
  }

  /** There is some, but no thread that could wait for it. */
  @Override
  public long remainingNanos() {
    return 1;
  }

  @Override
  public boolean isTimeout(IOException e) {
    return false;
  }

  @Override
  public CompletableFuture<@Nullable Void> respond(byte[] bytes) {
    responded = true;
    var sent = new CompletableFuture<@Nullable Void>();
    long at = world.clock().now() + responseDelayNanos;
    if (responseDelayNanos == 0) {
      stream.answer(bytes);
    } else {
      world.clock().at(at, () -> stream.answer(bytes));
    }
    long transitNanos = world.network().conditions().maxDelayNanos();
    world.clock().at(at + transitNanos, () -> sent.complete(null));
    return sent;
  }

  @Override
  public boolean keepOpen() {
    stream.stay();
    return true;
  }

  /** Without an answer, if there was none. */
  void close() {
    if (!responded) {
      stream.close();
    }
  }
}
