package io.memberlist.internal.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.memberlist.Config;
import io.memberlist.Node;
import io.memberlist.internal.core.Protocol;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.log.Logs;
import io.memberlist.internal.log.RateLimitedLog;
import io.memberlist.internal.net.Resolver;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.transport.Address;
import io.memberlist.transport.AdvertisedAddress;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Whole nodes in virtual time, without sockets. Host {@code n} has the address 10.0.0.n. */
final class TestCluster {

  /** What becomes of the streams that others open to a host. */
  enum Streams {
    SERVED,
    TIMED_OUT,
    CLOSED,
    ANSWERED_BY_A_WEB_SERVER
  }

  private static final int PORT = 7946;
  private static final long LATENCY = 500_000;

  private record Event(long at, long order, Runnable action) {}

  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::order));
  private final Map<InetSocketAddress, Host> hosts = new HashMap<>();
  private final Map<String, InetAddress> names = new HashMap<>();
  private final Random random = new Random(1);
  private long order;
  private long time;

  static String seed(int host) {
    return "10.0.0." + host + ":" + PORT;
  }

  /** Starts the node {@code n<host>}, in place of any at its address. */
  Host start(int host) {
    return start(host, config -> config);
  }

  Host start(int host, UnaryOperator<Config.Builder> settings) {
    var started = new Host(host, settings.apply(Config.lan().name("n" + host)).build());
    var previous = hosts.put(started.address().socketAddress(), started);
    if (previous != null) {
      previous.kill();
    }
    var unused = started.node.start();
    runSeconds(0);
    return started;
  }

  /** Lets a second address lead to a host, as a load balancer's does. */
  void forward(int from, Host to) {
    hosts.put(Addresses.target(nodeAddress(from), "").socketAddress(), to);
  }

  /** Lets a name resolve to a host from now on. */
  void name(String name, int host) {
    names.put(name, Addresses.target(nodeAddress(host), "").socketAddress().getAddress());
  }

  void runSeconds(double seconds) {
    long end = time + (long) (seconds * 1e9);
    while (!events.isEmpty() && events.element().at <= end) {
      var event = events.remove();
      time = event.at;
      event.action.run();
    }
    time = end;
  }

  private void at(long nanos, Runnable action) {
    events.add(new Event(Math.max(time, nanos), order++, action));
  }

  private static NodeAddress nodeAddress(int host) {
    return new NodeAddress(new byte[] {10, 0, 0, (byte) host}, PORT);
  }

  /** One process, from its start until it is killed. */
  final class Host extends TestRuntime implements RateLimitedLog.Sink {
    final List<String> logged = new ArrayList<>();
    final List<Address> dialled = new ArrayList<>();
    final List<String> lookedUp = new ArrayList<>();
    final LocalNode node;
    Streams streams = Streams.SERVED;
    private final Logs logs = new Logs(this::nanoTime, area -> this);
    private final int number;
    private long wakeAt = Long.MAX_VALUE;
    private boolean inProtocol;
    private boolean killed;

    private Host(int number, Config config) {
      this.number = number;
      node = new LocalNode(this, config, null, new Measurements(null));
    }

    Address address() {
      return Addresses.target(nodeAddress(number), node.config().name());
    }

    void join(int... seeds) {
      join(Arrays.stream(seeds).mapToObj(TestCluster::seed).toList());
    }

    void join(List<String> seeds) {
      var unused = node.operations().join(seeds, Duration.ofSeconds(10));
      runSeconds(0.1);
    }

    void leave() {
      var unused = node.operations().leave();
      runSeconds(2);
    }

    void kill() {
      killed = true;
    }

    List<String> members() {
      return node.runner.view().members().stream().map(Node::name).sorted().toList();
    }

    long streamsTo(int host) {
      var target = Addresses.target(nodeAddress(host), "").socketAddress();
      return dialled.stream().filter(to -> to.socketAddress().equals(target)).count();
    }

    @Override
    public long nanoTime() {
      return time;
    }

    @Override
    public boolean submit(ProtocolTask task, TaskPriority priority, int bytes) {
      execute(() -> step(task));
      return true;
    }

    private void step(ProtocolTask task) {
      inProtocol = true;
      node.runner.runTask(task);
      node.runner.publish();
      inProtocol = false;
      long deadline = node.runner.protocol().nextDeadline();
      if (deadline < wakeAt) {
        wakeAt = deadline;
        var unused = scheduleAt(deadline, () -> wake(deadline));
      }
    }

    private void wake(long deadline) {
      if (deadline == wakeAt) {
        wakeAt = Long.MAX_VALUE;
        step(Protocol::onTime);
      }
    }

    @Override
    public boolean inProtocolThread() {
      return inProtocol;
    }

    @Override
    public void execute(Runnable task) {
      var unused = scheduleAt(time, task);
    }

    @Override
    public Future<?> scheduleAt(long nanos, Runnable action) {
      var handle = new CompletableFuture<Void>();
      at(
          nanos,
          () -> {
            if (!killed && !handle.isCancelled()) {
              action.run();
            }
          });
      return handle;
    }

    @Override
    public <T> CompletableFuture<T> resumeOnWorker(CompletableFuture<T> answer, String what) {
      return answer.whenCompleteAsync((value, e) -> {}, this);
    }

    @Override
    public void onDeliveryQueued(DeliveryQueue queue) {
      execute(queue::deliverNext);
    }

    @Override
    public void send(byte[] packet, int length, Address to) {
      var target = hosts.get(to.socketAddress());
      if (target != null) {
        var copy = Arrays.copyOf(packet, length);
        Runnable arrival = () -> target.node.receive(copy, 0, length, nodeAddress(number), time);
        var unused = target.scheduleAt(time + LATENCY, arrival);
      }
    }

    @Override
    public <T> CompletableFuture<T> dial(Address to, long deadline, StreamExchange<T> exchange) {
      dialled.add(to);
      var answer = new CompletableFuture<byte[]>();
      var unused = scheduleAt(time + LATENCY, () -> connect(to, deadline, exchange, answer));
      return answer.thenComposeAsync(
          bytes ->
              Async.call(() ->
                  CompletableFuture.completedFuture(
                      exchange.readResponse(new ByteArrayInputStream(bytes)))),
          this);
    }

    private void connect(
        Address to, long deadline, StreamExchange<?> exchange, CompletableFuture<byte[]> answer) {
      var target = hosts.get(to.socketAddress());
      if (target == null || target.killed) {
        answer.completeExceptionally(new ConnectException());
      } else if (target.streams == Streams.TIMED_OUT) {
        at(deadline, () -> answer.completeExceptionally(new SocketTimeoutException()));
      } else {
        var stream = new Stream(address().socketAddress(), exchange.request());
        if (target.streams == Streams.SERVED) {
          var unused = target.node.serve(stream).thenRun(() -> answer.complete(stream.answer()));
        } else {
          answer.complete(
              target.streams == Streams.CLOSED
                  ? new byte[0]
                  : "HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(UTF_8));
        }
      }
    }

    @Override
    public Resolver resolver() {
      return new Resolver() {
        @Override
        public List<InetAddress> addresses(String host) throws UnknownHostException {
          lookedUp.add(host);
          if (!names.containsKey(host)) {
            throw new UnknownHostException(host);
          }
          return List.of(names.get(host));
        }

        @Override
        public List<InetSocketAddress> services(String name) throws UnknownHostException {
          throw new UnknownHostException(name);
        }
      };
    }

    @Override
    public AdvertisedAddress advertisedAddress() {
      return new AdvertisedAddress(nodeAddress(number).ip(), PORT, "for a test");
    }

    @Override
    public boolean isClosed() {
      return killed;
    }

    @Override
    public RandomGenerator random() {
      return random;
    }

    @Override
    public Logs logs() {
      return logs;
    }

    @Override
    public boolean isEnabled(Level level) {
      return true;
    }

    @Override
    public boolean isRateLimited() {
      return false;
    }

    @Override
    public void write(
        Level level, String line, @Nullable Throwable cause, Map<String, String> attributes) {
      logged.add(level + " " + line);
    }
  }

  private static final class Stream implements IncomingStream {
    private final InetSocketAddress from;
    private final InputStream request;
    private final ByteArrayOutputStream answer = new ByteArrayOutputStream();

    private Stream(InetSocketAddress from, byte[] request) {
      this.from = from;
      this.request = new ByteArrayInputStream(request);
    }

    private byte[] answer() {
      return answer.toByteArray();
    }

    @Override
    public InetSocketAddress remoteAddress() {
      return from;
    }

    @Override
    public InputStream input() {
      return request;
    }

    @Override
    public void setDeadline(long nanos) {}

    @Override
    public long remainingNanos() {
      return LATENCY;
    }

    @Override
    public boolean isTimeout(IOException e) {
      return false;
    }

    @Override
    public CompletableFuture<@Nullable Void> respond(byte[] bytes) {
      answer.writeBytes(bytes);
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public boolean keepOpen() {
      return false;
    }

    @Override
    public boolean keepAlive() {
      return false;
    }
  }
}
