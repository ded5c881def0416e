package io.memberlist.cluster.internal.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.Refusal;
import io.memberlist.cluster.Coordinator;
import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.cluster.Roster;
import io.memberlist.test.VirtualCluster;
import io.memberlist.test.VirtualNode;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;

/**
 * A few instances in virtual time, on which a test plays one short story. They are in line in the
 * order in which they were added. A due time is a number of seconds, and the clock begins at 100.
 */
abstract class Scene {

  static final String JOB = "job";

  /** An instance with a real coordinator. */
  final class App {
    final VirtualNode node;
    final Coordinator coordinator;

    /** Whether runs last until {@link #finish}. */
    boolean slow;

    /** Whether the application has the work for a due time that it is asked for. */
    boolean supplies = true;

    private final List<Runnable> open = new ArrayList<>();

    private App(String name, UnaryOperator<Coordinator.Builder> own) {
      node = add(name);
      var builder =
          Coordinator.builder(withoutChannels.isEmpty() ? node.memberlist() : besideOld(node))
              .roster(roster)
              .ready(() -> !unready.contains(name))
              .clock(Scene.this::clock);
      if (adopting) {
        builder.missed(Runnable::run, this::missed);
      }
      coordinator = own.apply(settings.apply(builder)).build();
    }

    private void missed(String job, Instant due) {
      if (supplies) {
        runOnce(job, due.getEpochSecond());
      }
    }

    /** Reports due times of {@link #JOB} without waiting for a turn. */
    void due(long... seconds) {
      for (long second : seconds) {
        runOnce(JOB, second);
        pass(20);
      }
    }

    void runOnce(String job, long second) {
      coordinator.runOnce(
          job, Instant.ofEpochSecond(second), end -> begin(job, second, end), () -> {});
    }

    /** Reports a due time as a scheduler does, whose thread waits for the result. */
    CompletableFuture<Optional<Turn>> dueOnScheduler(long second) {
      Consumer<Turn> run = turn -> begin(JOB, second, turn::close);
      var result = coordinator.due(JOB, Instant.ofEpochSecond(second), run);
      var unused = result.thenAccept(turn -> turn.ifPresent(run));
      pass(20);
      return result;
    }

    void leftOut(long second) {
      coordinator.leftOut(JOB, Instant.ofEpochSecond(second));
      pass(20);
    }

    private void begin(String job, long second, Runnable end) {
      ran.add(node.name() + " " + (job.equals(JOB) ? "" : job + " ") + second);
      if (slow) {
        open.add(end);
      } else {
        end.run();
      }
    }

    /** Ends the runs in progress. */
    void finish() {
      var ends = List.copyOf(open);
      open.clear();
      ends.forEach(Runnable::run);
      pass(20);
    }

    /** Makes a call without a due time, which may be deferred. */
    void call(String name) {
      Consumer<Turn> run =
          turn -> {
            ran.add(node.name() + " " + name);
            turn.close();
          };
      coordinator.call(name, run).ifPresent(run);
    }

    Turn beginLongCall() {
      return coordinator.call("long", Turn::close).orElseThrow();
    }

    /** Begins a hand-over without waiting for its end. */
    CompletableFuture<Void> retire() {
      var done = coordinator.handOver();
      pass(20);
      return done;
    }

    /** Stops gracefully, and returns how many milliseconds the hand-over took. */
    long stop() {
      long took = until(coordinator.handOver()::isDone);
      leave(node);
      node.memberlist().shutdown();
      return took;
    }

    /** Returns how long it took to get the role, once the first runs have been confirmed. */
    long untilCoordinator() {
      long took = until(coordinator::isCoordinator);
      pass(10);
      return took;
    }

    long untilItNamesNobody() {
      return until(() -> coordinator.current().isEmpty());
    }
  }

  final VirtualCluster cluster =
      VirtualCluster.of(1).preset(() -> Config.lan().withImprovements()).nodes(0).off();

  /** Each run as the instance, the job unless that is {@link #JOB}, and the due time. */
  final List<String> ran = new ArrayList<>();

  /** The start in each member's metadata. */
  final Map<String, Long> starts = new HashMap<>();

  final Set<String> unready = new HashSet<>();

  /** The members that seem to be of a release without channels. */
  final Set<String> withoutChannels = new HashSet<>();

  UnaryOperator<Coordinator.Builder> settings = builder -> builder;

  /** Whether instances that are added from now on take on due times from before their start. */
  boolean adopting;

  /** What instances that are added from now on do before their node starts. */
  Consumer<App> beforeStart = app -> {};

  /** How far the time of day has been set back on all instances. */
  long clockSetBackSeconds;

  private final Roster roster =
      new Roster() {
        @Override
        public boolean includes(Node local, Node member) {
          return true;
        }

        @Override
        public long start(Node member) {
          return starts.getOrDefault(member.name(), UNKNOWN);
        }

        @Override
        public boolean isReady(Node member) {
          return !unready.contains(member.name());
        }
      };

  private final Logger logger = (Logger) Election.LOG;
  private final Level formerLevel = logger.getLevel();
  private final boolean wasAdditive = logger.isAdditive();
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();

  Scene() {
    logger.setLevel(Level.INFO);
    logger.setAdditive(Boolean.getBoolean("coordinator.log"));
    logger.addAppender(log);
    log.start();
  }

  @AfterEach
  void end() {
    cluster.close();
    logger.detachAppender(log);
    logger.setLevel(formerLevel);
    logger.setAdditive(wasAdditive);
  }

  Instant clock() {
    return Instant.ofEpochSecond(100 - clockSetBackSeconds).plus(cluster.now());
  }

  /** Starts an instance that has added the given jobs. */
  App app(String name, String... jobs) {
    return app(name, builder -> builder, jobs);
  }

  App app(String name, UnaryOperator<Coordinator.Builder> own, String... jobs) {
    var app = new App(name, own);
    for (var job : jobs) {
      app.coordinator.addJob(job, "cron");
    }
    beforeStart.accept(app);
    start(app.node);
    return app;
  }

  /** Starts an instance that has the role by the time that this returns. */
  App coordinator(String name, String... jobs) {
    var app = app(name, builder -> builder.settleTime(Duration.ZERO), jobs);
    app.untilCoordinator();
    return app;
  }

  ScriptedInstance scripted(String name) {
    return scripted(name, instance -> {});
  }

  ScriptedInstance scripted(String name, Consumer<ScriptedInstance> traits) {
    var instance = ScriptedInstance.on(add(name), this);
    traits.accept(instance);
    start(instance.node);
    return instance;
  }

  /** Starts a scripted instance that has the role, and the given jobs. */
  ScriptedInstance holder(String name, String... jobs) {
    return scripted(
        name,
        it -> {
          it.role = Role.HOLDING;
          List.of(jobs).forEach(job -> it.schedules.put(job, "cron"));
        });
  }

  /** Starts an instance that never answers the election. */
  ScriptedInstance silent(String name) {
    return scripted(name, it -> it.answers = false);
  }

  /** Starts an instance that is in line, but has no guarded work and so no coordinator. */
  VirtualNode idle(String name) {
    var node = add(name);
    start(node);
    return node;
  }

  private VirtualNode add(String name) {
    starts.putIfAbsent(name, 10L + cluster.nodes().size());
    return cluster.add(name);
  }

  private void start(VirtualNode node) {
    node.restart();
    pass(50);
  }

  /** Leaves the cluster, which says nothing in the election. */
  void leave(VirtualNode node) {
    node.memberlist().leave(Duration.ofSeconds(5));
    pass(20);
  }

  /** Kills a member, and returns when the given instance has dropped it. */
  void kill(VirtualNode node, App witness) {
    pass(1200); // Standing connections have been opened by then, so the verdict is quick.
    node.kill();
    var list = witness.node.memberlist();
    until(() -> list.members().stream().noneMatch(member -> member.name().equals(node.name())));
    pass(1);
  }

  void pass(long millis) {
    cluster.advance(Duration.ofMillis(millis));
  }

  /** Returns how many milliseconds it took until the condition held. */
  long until(BooleanSupplier condition) {
    var before = cluster.now();
    cluster.awaitUntil(condition, Duration.ofSeconds(40));
    return cluster.now().minus(before).toMillis();
  }

  /** Asserts how the lines on skipped due times begin, as in {@code "WARN 3: there was no"}. */
  void assertSkips(String... beginnings) {
    var skips = skips();
    assertThat(skips).hasSameSizeAs(beginnings);
    for (int i = 0; i < beginnings.length; i++) {
      assertThat(skips.get(i)).startsWith(beginnings[i]);
    }
  }

  List<String> skips() {
    return log.list.stream()
        .filter(line -> line.getMessage().startsWith("Skipped {}, due at"))
        .map(line -> {
          var values = line.getArgumentArray();
          long second = ((Instant) values[1]).getEpochSecond();
          return line.getLevel() + " " + second + ": " + values[2];
        })
        .toList();
  }

  List<String> logged(Level level) {
    return log.list.stream()
        .filter(line -> line.getLevel() == level)
        .map(ILoggingEvent::getFormattedMessage)
        .toList();
  }

  private Memberlist besideOld(VirtualNode node) {
    return (Memberlist)
        Proxy.newProxyInstance(
            Memberlist.class.getClassLoader(),
            new Class<?>[] {Memberlist.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("channel")) {
                arguments[1] = besideOld((ChannelHandler) arguments[1]);
              }
              return method.invoke(node.memberlist(), arguments);
            });
  }

  private ChannelHandler besideOld(ChannelHandler handler) {
    return new ChannelHandler() {
      @Override
      public void received(String sender, byte[] message) {
        handler.received(sender, message);
      }

      @Override
      public void refused(Node member, Refusal why, Iterable<byte[]> messages) {
        boolean old = withoutChannels.contains(member.name());
        handler.refused(member, old ? Refusal.NO_CHANNELS : why, messages);
      }
    };
  }
}
