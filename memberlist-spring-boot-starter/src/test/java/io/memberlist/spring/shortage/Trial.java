package io.memberlist.spring.shortage;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.spring.autoconfigure.MemberlistConfigCustomizer;
import io.memberlist.spring.test.TestApplication;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * The nodes of one case of {@link ThreadShortageTest}. Their workers are exempt from the shortage,
 * so that a feature gets as far as its own thread, unless the case calls {@link #useUpWorkers}.
 */
final class Trial implements AutoCloseable {

  private static volatile Trial current;

  final ThreadShortage shortage = new ThreadShortage();

  /** What the listeners and jobs of the instance have noted. */
  final Queue<String> notes = new ConcurrentLinkedQueue<>();

  final CompletableFuture<Void> shortageEnded = new CompletableFuture<>();
  final Path folder;

  /** The application under test. */
  TestApplication instance;

  TestApplication other;
  Memberlist guest;

  private final CapturedOutput log;
  private final Deque<Runnable> closers = new ArrayDeque<>();
  private final Queue<Thread> workers = new ConcurrentLinkedQueue<>();
  private volatile boolean workersAreExempt = true;
  private int loggedBefore;

  Trial(Path folder, CapturedOutput log) {
    this.folder = folder;
    this.log = log;
    current = this;
  }

  static void note(String text) {
    current.notes.add(text);
  }

  static class Workers {
    @Bean
    MemberlistConfigCustomizer workerThreads(Environment environment) {
      var trial = current;
      return builder ->
          builder.streamThreads(
              "instance".equals(environment.getProperty("memberlist.name"))
                  ? trial::newWorker
                  : trial.shortage.exemptFactory());
    }
  }

  private Thread newWorker(Runnable task) {
    var worker = workersAreExempt ? shortage.exemptFactory().newThread(task) : new Thread(task);
    workers.add(worker);
    return worker;
  }

  void startInstance(List<Class<?>> beans, String... properties) {
    instance = start("instance", beans, properties);
  }

  void startOther(List<Class<?>> beans, String... properties) {
    other = start("other", beans, properties);
  }

  private TestApplication start(String name, List<Class<?>> beans, String... properties) {
    var all = new ArrayList<>(beans);
    all.add(Workers.class);
    var defaults =
        Stream.of(
            "spring.main.web-application-type=none",
            "spring.application.name=shop",
            "memberlist.name=" + name,
            "memberlist.keep-alive=false",
            "memberlist.trusted-network=true",
            "memberlist.coordinator.settle-time=0",
            // A busy machine must not make anybody suspect.
            "memberlist.probe-interval=20s",
            "memberlist.probe-timeout=10s");
    var application =
        TestApplication.startLean(
            all, Stream.concat(defaults, Stream.of(properties)).toArray(String[]::new));
    closers.push(application::close);
    return application;
  }

  /** Starts a member without Spring. */
  void startGuest() {
    guest = startGuest("guest");
  }

  Memberlist startGuest(String name) {
    var config = Config.lan().name(name).bindAddr("127.0.0.1").bindPort(0);
    var node = Memberlist.create(config.streamThreads(shortage.exemptFactory()).build());
    closers.push(node::close);
    return node;
  }

  void join(Memberlist node) {
    node.join(List.of(instance.seed()));
    await(() -> instance.memberlist().node(node.config().name()).isPresent());
  }

  <T> T bean(Class<T> type) {
    return instance.context().getBean(type);
  }

  /** Waits until the idle thread of the log has ended, so that the next line needs a new one. */
  void awaitQuietLog() {
    await(() ->
        Thread.getAllStackTraces().keySet().stream()
            .noneMatch(thread -> thread.getName().equals("memberlist-log")));
  }

  /**
   * Keeps the instance's workers busy until the shortage has ended, and includes new ones in it.
   */
  void useUpWorkers() {
    awaitQuietLog();
    for (long i = workers.stream().filter(Thread::isAlive).count(); i > 0; i--) {
      var busy = new CompletableFuture<Void>();
      instance
          .memberlist()
          .channel("busy-" + i, ChannelHandler.NONE)
          .execute(() -> {
            busy.complete(null);
            shortageEnded.join();
          });
      await(busy::isDone);
    }
    workersAreExempt = false;
  }

  void beginShortage(Predicate<Thread> creators) {
    loggedBefore = log.getAll().length();
    shortage.begin(creators);
  }

  /** Returns whether the text has been logged since the latest shortage began. */
  boolean hasLogged(String text) {
    return log.getAll().indexOf(text, loggedBefore) >= 0;
  }

  void endShortage() {
    shortage.end();
    shortageEnded.complete(null);
  }

  /** Polls on the calling thread, because there may be no other. */
  static void await(Callable<Boolean> condition) {
    Awaitility.await()
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollInterval(Duration.ofMillis(10))
        .atMost(Duration.ofSeconds(30))
        .until(condition);
  }

  @Override
  public void close() {
    endShortage();
    closers.forEach(Runnable::run);
    shortage.close();
  }
}
