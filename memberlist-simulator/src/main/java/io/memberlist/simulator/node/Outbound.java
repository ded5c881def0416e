package io.memberlist.simulator.node;

import io.memberlist.internal.node.NodeRuntime.StreamExchange;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.simulator.network.SimStream;
import io.memberlist.simulator.network.StreamCaller;
import io.memberlist.simulator.network.StreamFailure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/** Streams that a node opens, 64 at a time. */
final class Outbound {

  private static final int LIMIT = 64;

  private final SimRuntime runtime;
  private final SimNode node;
  private final World world;
  private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
  private int open;

  Outbound(SimRuntime runtime, SimNode node, World world) {
    this.runtime = runtime;
    this.node = node;
    this.world = world;
  }

  /** Opens a virtual stream, and completes with the result of the conversation on it. */
  <T> CompletableFuture<T> dial(NodeAddress to, long deadline, StreamExchange<T> exchange) {
    var call = new Call<>(exchange);
    Runnable dial = () -> world.network().dial(node, to, runtime.global(deadline), call);
    if (open >= LIMIT) {
      waiting.add(dial);
    } else {
      open++;
      dial.run();
    }
    return call.end;
  }

  private void free() {
    var next = waiting.poll();
    if (next == null) {
      open--;
    } else {
      next.run();
    }
  }

  private final class Call<T> implements StreamCaller {
    private final StreamExchange<T> exchange;
    private final CompletableFuture<T> end = new CompletableFuture<>();

    private Call(StreamExchange<T> exchange) {
      this.exchange = exchange;
    }

    @Override
    public void connected(SimStream stream) {
      runtime.input(() -> ask(stream));
    }

    private void ask(SimStream stream) {
      byte[] request;
      try {
        request = exchange.request();
      } catch (Throwable e) { // of a delegate, or a state too large to be sent
        stream.finish();
        fail(e);
        return;
      }
      stream.deadline(runtime.global(exchange.deadline()));
      stream.write(request);
      if (!exchange.expectsResponse()) {
        stream.finish();
        read(new byte[0]);
      }
    }

    @Override
    public void answered(byte[] bytes) {
      runtime.input(() -> read(bytes));
    }

    private void read(byte[] bytes) {
      Callable<T> answer = () -> exchange.readResponse(new ByteArrayInputStream(bytes));
      T value;
      try {
        value = answer.call();
      } catch (Throwable e) {
        fail(e);
        return;
      }
      free();
      end.complete(value);
    }

    @Override
    public void failed(StreamFailure why) {
      runtime.input(() -> fail(exception(why)));
    }

    private void fail(Throwable e) {
      free();
      end.completeExceptionally(e);
    }
  }

  /** What sockets would throw. */
  private static IOException exception(StreamFailure why) {
    return switch (why) {
      case REFUSED -> new ConnectException("Connection refused");
      case TIMED_OUT -> new SocketTimeoutException("timed out");
      case RESET -> new SocketException("Connection reset");
    };
  }
}
