package io.memberlist.sample.demo;

import io.memberlist.Node;
import io.memberlist.Tags;
import io.memberlist.sample.Note;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.internal.overview.Overview;
import io.memberlist.spring.internal.ui.Recorders;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.http.HttpStatus;

/**
 * Validates and executes the commands of the page's visitors. A command checks and changes a node
 * under that node's lock, and returns when it is done. Commands that start a node, or that change
 * the network or the key, also exclude each other, because a starting node copies key and side.
 */
final class DemoCommands implements DisposableBean {

  private static final int PER_SECOND = 20;
  private static final Duration MAX_PAUSE = Duration.ofSeconds(60);
  private static final Duration MAX_DELAY = Duration.ofSeconds(5);
  private static final double MAX_LOSS = 0.9;
  private static final int MAX_TAG_BYTES = 512;
  private static final int MAX_TEXT = 200;

  private final DemoNodes nodes;
  private final DemoKeys keys;
  private final DemoWork work;
  private final Recorders recorders;
  private final ClusterEventPublisher publisher;
  private final Overview overview;
  private final ScheduledExecutorService timers =
      Executors.newSingleThreadScheduledExecutor(DemoCommands::thread);
  private final Map<String, Future<?>> pauseEnds = new ConcurrentHashMap<>();
  private final Deque<Long> lately = new ArrayDeque<>();

  DemoCommands(
      DemoNodes nodes,
      DemoKeys keys,
      DemoWork work,
      Recorders recorders,
      ClusterEventPublisher publisher,
      Overview overview) {
    this.nodes = nodes;
    this.keys = keys;
    this.work = work;
    this.recorders = recorders;
    this.publisher = publisher;
    this.overview = overview;
  }

  private static Thread thread(Runnable task) {
    var thread = new Thread(task, "demo-commands");
    thread.setDaemon(true);
    return thread;
  }

  /** Starts new demo nodes and returns their names. */
  synchronized List<String> add(int count) {
    limit();
    if (count < 1 || nodes.all().size() + count > DemoNodes.LIMIT) {
      throw new RefusedException(
          HttpStatus.CONFLICT,
          "the demo is limited to " + (DemoNodes.LIMIT + 1) + " members, including stopped ones");
    }
    var started = new ArrayList<String>();
    for (int i = 0; i < count; i++) {
      started.add(nodes.add());
    }
    started.forEach(name -> say("added " + name));
    return started;
  }

  void kill(String name) {
    run(
        name,
        node -> {
          recorders.stop(name, "killed " + name);
          nodes.propagation().killed(name);
          node.kill();
        });
  }

  void leave(String name) {
    run(
        name,
        node -> {
          recorders.stop(name, "told " + name + " to leave");
          node.leave();
        });
  }

  void pause(String name, Duration time) {
    check(time, Duration.ofSeconds(1), MAX_PAUSE, "for");
    run(
        name,
        node -> {
          recorders.harm(name, "paused " + name + " for " + time.toMillis() / 1000.0 + " s");
          var earlier =
              pauseEnds.put(
                  name, timers.schedule(node::endPause, time.toMillis(), TimeUnit.MILLISECONDS));
          if (earlier != null) {
            earlier.cancel(false);
          }
          node.pause();
        });
  }

  void resume(String name) {
    run(
        name,
        node -> {
          say("resumed " + name);
          node.resume();
        });
  }

  void slow(String name, Duration delay, double loss) {
    check(delay, Duration.ZERO, MAX_DELAY, "delay");
    if (!(loss >= 0 && loss <= MAX_LOSS)) {
      throw new RefusedException(HttpStatus.BAD_REQUEST, "loss must be between 0 and " + MAX_LOSS);
    }
    var slowness = new DemoLink.Slowness(delay, loss);
    var text =
        slowness.equals(DemoLink.Slowness.NONE)
            ? "restored " + name + " to full speed"
            : "slowed " + name + " down by " + delay.toMillis() + " ms";
    run(
        name,
        node -> {
          say(text);
          node.slow(slowness);
        });
  }

  synchronized void start(String name) {
    limit();
    var node = node(name);
    synchronized (node) {
      if (node.running()) {
        throw new RefusedException(HttpStatus.CONFLICT, name + " is already running");
      }
      node.start();
      recorders.restart(name, "restarted " + name);
      nodes.propagation().restarted(name);
      node.join(nodes.seeds(node));
    }
  }

  /**
   * Dismisses a departed member, as the endpoint would if the demo allowed its operations. It also
   * tells the demo nodes, which are no instances of the application.
   */
  synchronized void dismiss(String name) {
    limit();
    if (nodes.own().members().stream().anyMatch(member -> member.name().equals(name))) {
      throw new RefusedException(HttpStatus.CONFLICT, name + " is a member");
    }
    boolean known = nodes.own().forget(name);
    known |= overview.dismissElsewhere(name).join();
    for (var node : nodes.all()) {
      known |= node.forget(name);
    }
    if (!known) {
      throw new RefusedException(HttpStatus.NOT_FOUND, "nobody misses " + name);
    }
    keys.dismiss(name);
    say("dismissed " + name);
  }

  void tags(String name, Map<String, String> tags) {
    int bytes = Tags.encode(tags).length;
    if (bytes > MAX_TAG_BYTES) {
      throw new RefusedException(
          HttpStatus.BAD_REQUEST,
          "the tags need " + bytes + " bytes, but the limit is " + MAX_TAG_BYTES);
    }
    run(
        name,
        node -> {
          say("changed the tags of " + name);
          node.tag(tags);
        });
  }

  /** Partitions the network into the given groups, or into two halves if none are given. */
  synchronized void cut(List<List<String>> wanted) {
    limit();
    var groups = wanted.isEmpty() ? halves() : wanted;
    var ports = nodes.ports();
    var seen = new LinkedHashSet<String>();
    for (var group : groups) {
      for (var name : group) {
        if (!ports.containsKey(name) || !seen.add(name)) {
          throw new RefusedException(HttpStatus.BAD_REQUEST, name + " is unknown or in two groups");
        }
      }
    }
    nodes.propagation().cut();
    nodes.network().cut(groups, ports);
    recorders.harm(
        null,
        groups.stream()
            .map(group -> String.join(", ", group))
            .collect(Collectors.joining(" | ", "cut the network: ", "")));
  }

  private List<List<String>> halves() {
    var names = List.copyOf(nodes.ports().keySet());
    int half = (names.size() + 1) / 2;
    return List.of(names.subList(0, half), names.subList(half, names.size()));
  }

  synchronized void heal() {
    limit();
    nodes.propagation().healed();
    nodes.network().heal();
    recorders.repair(null, "healed the network");
  }

  /**
   * Publishes a cluster event and returns its id.
   *
   * @param name the sending node; null means the application's own
   */
  String event(@Nullable String name, @Nullable String text) {
    if (text == null || text.isBlank() || text.length() > MAX_TEXT) {
      throw new RefusedException(
          HttpStatus.BAD_REQUEST, "the event text must be 1 to " + MAX_TEXT + " characters long");
    }
    var sender = name == null ? nodes.own().config().name() : name;
    var note = new Note(text);
    return runOnAny(
        sender,
        node -> {
          say("sent an event from " + sender);
          return node == null ? publisher.publish(note) : node.publish(note);
        });
  }

  /** Raises the price on the named node, which may be the application's own. */
  void raisePrice(String name) {
    var unused =
        runOnAny(
            name,
            node -> {
              say("raised the price on " + name);
              work.raisePrice(node);
              return name;
            });
  }

  synchronized void rotateKey(String base64) {
    limit();
    requireRunningNodesAreMembers();
    keys.rotate(base64);
  }

  synchronized void removeOldKeys() {
    limit();
    requireRunningNodesAreMembers();
    keys.removeOld();
  }

  /**
   * Refuses a change of keys that would lock a node out. The rotation waits for failed members, but
   * not for one that was dismissed or has started beyond the cut.
   */
  private void requireRunningNodesAreMembers() {
    var members = nodes.own().members().stream().map(Node::name).toList();
    for (var node : nodes.all()) {
      if (node.running() && !members.contains(node.name())) {
        throw new RefusedException(
            HttpStatus.CONFLICT,
            node.name() + " would miss the change; heal the network and wait until it is back");
      }
    }
  }

  private DemoNode node(String name) {
    if (name.equals(nodes.own().config().name())) {
      throw new RefusedException(HttpStatus.CONFLICT, name + ": this node serves the page");
    }
    return nodes
        .find(name)
        .orElseThrow(
            () -> new RefusedException(HttpStatus.NOT_FOUND, "there is no demo node " + name));
  }

  /** Runs a command on a demo node, unless that node has stopped. */
  private void run(String name, Consumer<DemoNode> command) {
    limit();
    var node = node(name);
    synchronized (node) {
      if (!node.running()) {
        throw new RefusedException(HttpStatus.CONFLICT, name + " is not running");
      }
      command.accept(node);
    }
  }

  /**
   * Like {@link #run}, but also accepts the application's node, for which the command gets null.
   */
  private String runOnAny(String name, Function<@Nullable DemoNode, String> command) {
    if (name.equals(nodes.own().config().name())) {
      limit();
      return command.apply(null);
    }
    var result = new CompletableFuture<String>();
    run(name, node -> result.complete(command.apply(node)));
    return result.join();
  }

  private static void check(Duration time, Duration least, Duration most, String field) {
    if (time.compareTo(least) < 0 || time.compareTo(most) > 0) {
      throw new RefusedException(
          HttpStatus.BAD_REQUEST,
          field + " must be " + least.toMillis() + "ms to " + most.toMillis() + "ms");
    }
  }

  /** Adds a command to the timeline that neither begins nor ends an incident. */
  private void say(String text) {
    recorders.note("control", null, text);
  }

  /** Refuses the command if it exceeds the rate limit. */
  private void limit() {
    long now = System.nanoTime();
    synchronized (lately) {
      while (!lately.isEmpty() && now - lately.getFirst() > TimeUnit.SECONDS.toNanos(1)) {
        lately.removeFirst();
      }
      if (lately.size() >= PER_SECOND) {
        throw new RefusedException(
            HttpStatus.TOO_MANY_REQUESTS,
            "too many commands; the limit is " + PER_SECOND + " per second");
      }
      lately.addLast(now);
    }
  }

  @Override
  public void destroy() {
    timers.shutdownNow();
  }
}
