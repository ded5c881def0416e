package io.memberlist.internal.node;

import io.memberlist.internal.codec.NonceSource;
import io.memberlist.internal.log.Logs;
import io.memberlist.internal.net.Resolver;
import io.memberlist.transport.Address;
import io.memberlist.transport.AdvertisedAddress;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A place in which everything happens at once, and time stands still unless a test moves it. */
class TestRuntime implements NodeRuntime {

  /** What a peer answers to the bytes of a request. */
  @FunctionalInterface
  interface Peer {
    byte[] answer(byte[] request) throws IOException;
  }

  final AtomicLong now = new AtomicLong();
  Peer peer = request -> new byte[0];

  @Override
  public long nanoTime() {
    return now.get();
  }

  @Override
  public Instant instant(long nanos) {
    return Instant.EPOCH.plusNanos(nanos);
  }

  @Override
  public boolean submit(ProtocolTask task, TaskPriority priority, int bytes) {
    throw new UnsupportedOperationException();
  }

  @Override
  public int queuedTasks() {
    return 0;
  }

  @Override
  public boolean inProtocolThread() {
    return false;
  }

  @Override
  public boolean isMultiThreaded() {
    return true;
  }

  @Override
  public void onProtocolError(Throwable why) {
    throw new AssertionError(why);
  }

  @Override
  public void execute(Runnable task) {
    task.run();
  }

  @Override
  public @Nullable Future<?> scheduleAt(long nanos, Runnable action) {
    return null;
  }

  @Override
  public <T> CompletableFuture<T> resumeOnWorker(CompletableFuture<T> answer, String what) {
    return answer;
  }

  @Override
  public <T> T await(CompletableFuture<T> end, long limitNanos, String what) {
    return end.join();
  }

  @Override
  public void onDeliveryQueued(DeliveryQueue queue) {}

  @Override
  public void send(byte[] packet, int length, Address to) {}

  @Override
  public <T> CompletableFuture<T> dial(Address to, long deadline, StreamExchange<T> exchange) {
    return Async.call(() -> {
      var answer = peer.answer(exchange.request());
      return CompletableFuture.completedFuture(
          exchange.readResponse(new ByteArrayInputStream(answer)));
    });
  }

  @Override
  public AdvertisedAddress advertisedAddress() {
    return new AdvertisedAddress(new byte[] {127, 0, 0, 1}, 7946, "for a test");
  }

  @Override
  public boolean isClosed() {
    return false;
  }

  @Override
  public RandomGenerator random() {
    return RandomGenerator.getDefault();
  }

  @Override
  public NonceSource nonces() {
    return nonce -> {};
  }

  @Override
  public Resolver resolver() {
    return new Resolver() {
      @Override
      public List<InetAddress> addresses(String host) throws UnknownHostException {
        throw new UnknownHostException(host);
      }

      @Override
      public List<InetSocketAddress> services(String name) throws UnknownHostException {
        throw new UnknownHostException(name);
      }
    };
  }

  @Override
  public int seedPort() {
    return 7946;
  }

  @Override
  public Logs logs() {
    return new Logs(this::nanoTime);
  }
}
