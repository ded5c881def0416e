package io.memberlist.spring.shortage;

import static io.memberlist.spring.shortage.Trial.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.memberlist.spring.autoconfigure.MemberlistLifecycle;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.internal.ui.Frame;
import io.memberlist.spring.internal.ui.PageSink;
import io.memberlist.spring.internal.ui.UiHub;
import io.memberlist.spring.request.ClusterRequests;
import io.memberlist.spring.shortage.Beans.Echo;
import io.memberlist.spring.shortage.Beans.News;
import io.memberlist.spring.test.ReactiveDatabase;
import io.memberlist.spring.test.TestApplication;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/** Each feature is used while the JVM cannot create threads, and must work afterwards. */
@Tag("long")
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class ThreadShortageTest {

  private static final String DROPPED = "dropped because the JVM could not create a thread";
  private static final String SHARED_CACHES = "memberlist.cache-eviction.enabled=true";

  // Each causes a log line, and the two lines do not count as a repeat.
  private static final byte[] UNKNOWN_MESSAGE = {99};
  private static final byte[] WRONG_CHECKSUM = {12, 0, 0, 0, 0, 1, 2};

  /** Nobody is the coordinator until the two instances have joined. */
  private static final String TWO_NEEDED = "memberlist.coordinator.min-members=2";

  @ParameterizedTest
  @EnumSource
  void aFeatureWorksAgain(Feature feature, @TempDir Path folder, CapturedOutput log) {
    try (var trial = new Trial(folder, log)) {
      feature.prepare(trial);

      trial.beginShortage(feature::refusesThreadsTo);
      // An OutOfMemoryError that reached JUnit would end all tests.
      assertThatCode(() -> feature.use(trial)).doesNotThrowAnyException();
      trial.endShortage();

      feature.assertWorks(trial);
    }
  }

  enum Feature {
    MEMBER_EVENTS {
      @Override
      void prepare(Trial trial) {
        trial.startInstance(List.of(Beans.MemberListener.class));
        trial.startGuest();
        trial.awaitQuietLog();
      }

      @Override
      void use(Trial trial) {
        trial.join(trial.guest);
        await(() -> trial.notes.contains("guest joined"));
        trial.guest.leave(Duration.ofSeconds(30));
        await(() -> trial.notes.contains("guest LEFT"));
      }

      @Override
      void assertWorks(Trial trial) {
        await(() -> trial.hasLogged(DROPPED));
        assertThat(trial.notes).containsExactly("instance joined", "guest joined", "guest LEFT");
      }
    },

    LOG_OF_A_QUIET_NODE {
      @Override
      void prepare(Trial trial) {
        trial.startGuest();
        // A node checks itself once after its start. The first report shows that this is over.
        trial.awaitQuietLog();
        trial.beginShortage(creator -> true);
        send(trial, UNKNOWN_MESSAGE);
        await(trial.shortage::hasRefused);
        trial.shortage.end();
        await(() -> trial.hasLogged(DROPPED));
        trial.awaitQuietLog();
      }

      @Override
      void use(Trial trial) {
        send(trial, WRONG_CHECKSUM);
        await(trial.shortage::hasRefusedTwice);
      }

      @Override
      void assertWorks(Trial trial) {
        await(() -> trial.hasLogged(DROPPED));
      }

      private void send(Trial trial, byte[] packet) {
        var node = trial.guest.localNode().address();
        try (var socket = new DatagramSocket(0, node.getAddress())) {
          socket.send(new DatagramPacket(packet, packet.length, node));
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    },

    CLUSTER_EVENTS {
      @Override
      void prepare(Trial trial) {
        trial.startInstance(List.of(Beans.NewsListener.class));
        trial.startOther(List.of(Beans.NewsListener.class));
        trial.join(trial.other.memberlist());
        trial.useUpWorkers();
      }

      @Override
      void use(Trial trial) {
        trial.bean(ClusterEventPublisher.class).publish(News.large("during"));
        await(() -> trial.shortage.hasRefusedTwice() || trial.notes.size() == 2);
      }

      @Override
      void assertWorks(Trial trial) {
        trial.bean(ClusterEventPublisher.class).publish(News.large("after"));
        await(() -> Collections.frequency(trial.notes, "after") == 2);
        assertThat(trial.notes).containsExactlyInAnyOrder("during", "during", "after", "after");
      }
    },

    EVICTIONS {
      @Override
      void prepare(Trial trial) {
        startWithCaches(trial, List.of(Beans.Caches.class));
        prices(trial.instance).putIfAbsent("during", 1);
        trial.useUpWorkers();
      }

      @Override
      void use(Trial trial) {
        prices(trial.other).evict("during");
        await(
            () -> trial.shortage.hasRefusedTwice() || prices(trial.instance).get("during") == null);
      }

      @Override
      void assertWorks(Trial trial) {
        await(() -> prices(trial.instance).get("during") == null);
        prices(trial.instance).putIfAbsent("after", 1);
        prices(trial.other).evict("after");
        await(() -> prices(trial.instance).get("after") == null);
      }
    },

    REACTIVE_COMMIT {
      @Override
      void prepare(Trial trial) {
        startWithCaches(trial, List.of(Beans.Caches.class, Beans.Database.class));
      }

      @Override
      void use(Trial trial) {
        assertCommitRepeatsEviction(trial, "during");
        assertCommitRepeatsEviction(trial, "during too");
        assertThat(trial.shortage.hasRefused()).isTrue();
      }

      @Override
      void assertWorks(Trial trial) {
        assertCommitRepeatsEviction(trial, "after");
        assertCommitRepeatsEviction(trial, "after too");
      }

      /** The other instance reads the old value again before the commit. */
      private void assertCommitRepeatsEviction(Trial trial, String key) {
        var copy = prices(trial.other);
        copy.putIfAbsent(key, 1);
        Runnable change =
            () -> {
              prices(trial.instance).evict(key);
              await(() -> copy.get(key) == null);
              copy.putIfAbsent(key, 1);
            };
        TransactionalOperator.create(trial.bean(ReactiveDatabase.class))
            .transactional(Mono.fromRunnable(change))
            .block();
        await(() -> copy.get(key) == null);
      }
    },

    REQUESTS {
      @Override
      void prepare(Trial trial) {
        trial.startInstance(List.of(Beans.EchoHandler.class));
        trial.startOther(List.of(Beans.EchoHandler.class));
        trial.join(trial.other.memberlist());
        trial.useUpWorkers();
      }

      @Override
      void use(Trial trial) {
        var unused =
            trial
                .bean(ClusterRequests.class)
                .askAll(new Echo("during"))
                .whenComplete((answers, failure) -> Trial.note("ended"));
        await(() -> trial.shortage.hasRefusedTwice() || trial.notes.contains("ended"));
      }

      @Override
      void assertWorks(Trial trial) {
        await(() -> trial.notes.contains("ended"));
        var requests = trial.other.context().getBean(ClusterRequests.class);
        await(() -> requests.askAll(new Echo("after")).join().values().size() == 2);
      }
    },

    OWNERSHIP {
      @Override
      void prepare(Trial trial) {
        trial.startInstance(
            List.of(Beans.ShardListener.class), "memberlist.ownership.takeover-delay=0");
        await(() -> trial.notes.contains("owns 16"));
        trial.useUpWorkers();
      }

      @Override
      void use(Trial trial) {
        trial.notes.clear();
        announce(trial, ReadinessState.REFUSING_TRAFFIC);
        await(() -> trial.shortage.hasRefusedTwice() || trial.notes.contains("owns 0"));
      }

      @Override
      void assertWorks(Trial trial) {
        await(() -> trial.notes.contains("owns 0"));
      }
    },

    LATE_RUN {
      @Override
      void prepare(Trial trial) {
        startWithoutCoordinator(trial, List.of(Beans.FrequentJob.class));
      }

      @Override
      void use(Trial trial) {
        var coordinator = trial.bean(MemberlistCoordinator.class);
        trial.join(trial.other.memberlist());
        // The scheduler's next call can come before the one that has waited, and replace it.
        await(() -> coordinator.skipped() > 0 || trial.notes.contains("ran"));
      }

      @Override
      void assertWorks(Trial trial) {
        awaitFurtherRuns(trial);
      }
    },

    LATE_RUN_ON_A_SCHEDULER_WITHOUT_THREADS {
      @Override
      void prepare(Trial trial) {
        startWithoutCoordinator(
            trial, List.of(Beans.FrequentJob.class, Beans.SchedulerWithNewThreads.class));
      }

      @Override
      boolean refusesThreadsTo(Thread creator) {
        return creator.getName().startsWith("late-");
      }

      @Override
      void use(Trial trial) {
        trial.join(trial.other.memberlist());
        await(() -> trial.notes.contains("ran"));
      }

      @Override
      void assertWorks(Trial trial) {
        awaitFurtherRuns(trial);
      }
    },

    COORDINATOR_EVENTS {
      @Override
      void prepare(Trial trial) {
        startWithoutCoordinator(trial, List.of(Beans.RoleListener.class));
      }

      @Override
      void use(Trial trial) {
        trial.join(trial.other.memberlist());
        await(() -> trial.hasLogged("hear of this change late"));
      }

      @Override
      void assertWorks(Trial trial) {
        await(() -> trial.notes.contains("granted"));
        trial.instance.close();
        await(() -> trial.notes.contains("revoked"));
        assertThat(trial.notes).containsExactly("granted", "revoked");
      }
    },

    RUN_NOW {
      @Override
      void prepare(Trial trial) {
        trial.startInstance(List.of(Beans.JobOnDemand.class));
        var coordinator = trial.bean(MemberlistCoordinator.class);
        await(() -> coordinator.runNow("job").handle((run, e) -> e == null).join());
        trial.notes.clear();
      }

      @Override
      void use(Trial trial) {
        var coordinator = trial.bean(MemberlistCoordinator.class);
        var caller = Thread.currentThread();
        var unused =
            coordinator
                .runNow("job")
                .exceptionally(refusal -> {
                  // A stage may block, but this thread has to end the shortage first.
                  if (Thread.currentThread() != caller) {
                    trial.shortageEnded.join();
                    coordinator.runNow("job").join();
                  }
                  Trial.note("went on");
                  return null;
                });
        await(() -> trial.hasLogged("Could not run job on demand: there was no"));
        await(trial.shortage::hasRefusedTwice);
      }

      @Override
      void assertWorks(Trial trial) {
        await(() -> trial.notes.contains("went on"));
        trial.notes.clear();
        trial.bean(MemberlistCoordinator.class).runNow("job").join();
        assertThat(trial.notes).containsExactly("ran");
      }
    },

    READINESS {
      @Override
      void prepare(Trial trial) {
        trial.startInstance(
            List.of(), "management.endpoint.health.group.readiness.include=readinessState,ping");
        await(() -> isAnnouncedAsUp(trial));
        announce(trial, ReadinessState.REFUSING_TRAFFIC);
        await(() -> !isAnnouncedAsUp(trial));
      }

      @Override
      void use(Trial trial) {
        announce(trial, ReadinessState.ACCEPTING_TRAFFIC);
        assertThat(isAnnouncedAsUp(trial)).as("up before the first check").isFalse();
        assertThat(trial.hasLogged("The readiness group cannot be checked yet")).isTrue();
      }

      @Override
      void assertWorks(Trial trial) {
        await(() -> isAnnouncedAsUp(trial));
      }
    },

    READINESS_OF_A_STOPPED_NODE {
      @Override
      void prepare(Trial trial) {
        READINESS.prepare(trial);
        trial.instance.memberlist().shutdown();
      }

      @Override
      void use(Trial trial) {
        announce(trial, ReadinessState.ACCEPTING_TRAFFIC);
        assertThat(trial.shortage.hasRefused()).isTrue();
      }

      @Override
      void assertWorks(Trial trial) {
        trial.bean(MemberlistLifecycle.class).startInBackground();
        READINESS.assertWorks(trial);
      }
    },

    READINESS_OF_A_NODE_THAT_HAS_LEFT {
      @Override
      void prepare(Trial trial) {
        READINESS.prepare(trial);
        trial.startGuest();
        trial.instance.memberlist().leave(Duration.ofSeconds(30));
      }

      @Override
      void use(Trial trial) {
        READINESS_OF_A_STOPPED_NODE.use(trial);
      }

      @Override
      void assertWorks(Trial trial) {
        trial.instance.memberlist().join(List.of(trial.guest.localNode().addressText()));
        READINESS.assertWorks(trial);
      }
    },

    HEARTBEATS {
      @Override
      void prepare(Trial trial) {
        trial.startInstance(
            List.of(Beans.MemberListener.class),
            "spring.autoconfigure.exclude=",
            "memberlist.discovery.port=8080");
        await(() -> trial.notes.contains("instance joined"));
        trial.startGuest();
        // A listener that comes after the start is the first to need the timer's thread.
        trial.instance.context().addApplicationListener(new HeartbeatListener());
      }

      @Override
      void use(Trial trial) {
        trial.join(trial.guest);
        trial.guest.leave(Duration.ofSeconds(30));
        await(() -> trial.notes.contains("guest LEFT"));
      }

      @Override
      void assertWorks(Trial trial) {
        trial.join(trial.startGuest("later"));
        await(() -> trial.notes.contains("heartbeat"));
      }
    },

    PEERS_FILE {
      @Override
      void prepare(Trial trial) {
        trial.startInstance(List.of(), "memberlist.rejoin.peers-file=" + file(trial));
        trial.startGuest();
        // The JDK's timer thread may be older than this test.
        var onTimer = CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS, Runnable::run);
        CompletableFuture.runAsync(trial.shortage::includeCurrentThread, onTimer).join();
      }

      @Override
      boolean refusesThreadsTo(Thread creator) {
        return !creator.getName().startsWith("memberlist-");
      }

      @Override
      void use(Trial trial) {
        trial.join(trial.guest);
        await(() -> trial.shortage.hasRefused() || Files.exists(file(trial)));
      }

      @Override
      void assertWorks(Trial trial) {
        await(() -> Files.exists(file(trial)) && Files.readString(file(trial)).contains("guest/"));
      }

      private Path file(Trial trial) {
        return trial.folder.resolve("peers");
      }
    },

    LIVE_PAGE {
      @Override
      void prepare(Trial trial) {
        trial.startInstance(
            List.of(), "memberlist.ui.enabled=true", "spring.main.web-application-type=servlet");
        openPage(trial, "slow");
        await(() -> trial.notes.contains("slow got hello"));
      }

      @Override
      void use(Trial trial) {
        openPage(trial, "during");
        await(() -> trial.notes.contains("during was closed"));
      }

      @Override
      void assertWorks(Trial trial) {
        openPage(trial, "after");
        await(() -> trial.notes.containsAll(List.of("slow got state", "after got state")));
      }
    },

    LEAVE {
      @Override
      void prepare(Trial trial) {
        trial.startInstance(List.of(Beans.JobOnDemand.class));
        trial.startOther(List.of(Beans.MemberListener.class));
        trial.join(trial.other.memberlist());
      }

      @Override
      void use(Trial trial) {
        trial.instance.close();
        assertThat(trial.shortage.hasRefused()).isTrue();
      }

      @Override
      void assertWorks(Trial trial) {
        await(() -> trial.notes.contains("instance LEFT"));
      }
    };

    abstract void prepare(Trial trial);

    boolean refusesThreadsTo(Thread creator) {
      return true;
    }

    /** Uses the feature, and returns once that has met the shortage or has worked without it. */
    abstract void use(Trial trial);

    abstract void assertWorks(Trial trial);
  }

  private static void startWithCaches(Trial trial, List<Class<?>> beans) {
    trial.startInstance(beans, SHARED_CACHES);
    trial.startOther(List.of(Beans.Caches.class), SHARED_CACHES);
    trial.join(trial.other.memberlist());
  }

  private static Cache prices(TestApplication application) {
    return application.context().getBean(CacheManager.class).getCache("prices");
  }

  private static void startWithoutCoordinator(Trial trial, List<Class<?>> beans) {
    trial.startInstance(beans, TWO_NEEDED);
    trial.startOther(List.of(), TWO_NEEDED);
    // The first question enters the election.
    assertThat(trial.other.context().getBean(MemberlistCoordinator.class).current()).isEmpty();
  }

  private static void awaitFurtherRuns(Trial trial) {
    int before = Collections.frequency(trial.notes, "ran");
    await(() -> Collections.frequency(trial.notes, "ran") >= before + 2);
  }

  private static boolean isAnnouncedAsUp(Trial trial) {
    return !"0".equals(trial.instance.memberlist().localNode().tags().get("boot.up"));
  }

  private static void announce(Trial trial, ReadinessState state) {
    AvailabilityChangeEvent.publish(trial.instance.context(), state);
  }

  /** Opens a page that keeps its writer thread busy until the shortage has ended. */
  private static void openPage(Trial trial, String name) {
    var page =
        new PageSink() {
          @Override
          public void send(Frame frame) {
            trial.notes.add(name + " got " + frame.event());
            trial.shortageEnded.join();
          }

          @Override
          public void heartbeat() {}

          @Override
          public void close() {
            trial.notes.add(name + " was closed");
          }
        };
    assertThat(trial.bean(UiHub.class).open(null, false, null, page)).isTrue();
  }

  private static final class HeartbeatListener implements ApplicationListener<HeartbeatEvent> {
    @Override
    public void onApplicationEvent(HeartbeatEvent event) {
      Trial.note("heartbeat");
    }
  }
}
