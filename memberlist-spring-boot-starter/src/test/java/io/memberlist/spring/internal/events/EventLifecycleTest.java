package io.memberlist.spring.internal.events;

import static io.memberlist.spring.internal.events.EventMember.note;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.memberlist.Memberlist;
import io.memberlist.metrics.Metric;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.MemberlistLifecycle;
import io.memberlist.spring.autoconfigure.SeedProvider;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.ClusterEventsMissedEvent;
import io.memberlist.spring.internal.cache.NoDatabase;
import io.memberlist.spring.internal.codec.RecordClusterEventCodec;
import io.memberlist.spring.internal.events.ClusterEventCounts.Outcome;
import io.memberlist.spring.internal.events.EventMember.Note;
import io.memberlist.spring.test.Peers;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.transaction.support.TransactionTemplate;

/** Cluster events while an application starts and stops. */
@Tag("long")
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
public class EventLifecycleTest {

  private final Peers peers = new Peers();
  private final EventMember other = new EventMember(peers.start("other", config -> config));
  private final String seed = other.node.localNode().addressText();
  private final Ears ears = new Ears();

  private final ApplicationContextRunner withJackson =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  MemberlistAutoConfiguration.class,
                  MemberlistClusterEventsAutoConfiguration.class))
          .withPropertyValues(
              "memberlist.name=app",
              "memberlist.bind-addr=127.0.0.1",
              "memberlist.bind-port=0",
              "memberlist.leave.timeout=25s",
              "memberlist.leave.propagation-delay=0");

  private final ApplicationContextRunner runner =
      withJackson.withClassLoader(new FilteredClassLoader("tools.jackson", "com.fasterxml"));

  @AfterEach
  void end() {
    peers.close();
  }

  public static class Ears {
    public final List<Object> heard = new CopyOnWriteArrayList<>();

    @EventListener
    void on(Note note) {
      heard.add(note.number());
    }

    @EventListener
    void on(ClusterEventsMissedEvent missed) {
      heard.add(missed.getSender() + " " + missed.getCause());
    }
  }

  /** Publishes at each step of its life. */
  static class Chatty implements InitializingBean, SmartLifecycle, DisposableBean {
    private final ClusterEventPublisher publisher;
    private boolean running;

    Chatty(ClusterEventPublisher publisher) {
      this.publisher = publisher;
    }

    private void publish(int number) {
      publisher.publish(note(number));
    }

    @Override
    public void afterPropertiesSet() {
      publish(1);
    }

    @Override
    public void start() {
      running = true;
      publish(2);
    }

    @EventListener(ContextClosedEvent.class)
    void closed() {
      publish(3);
    }

    @Override
    public void stop() {
      running = false;
      publish(4);
    }

    @Override
    public void destroy() {
      publish(5);
    }

    @Override
    public boolean isRunning() {
      return running;
    }
  }

  @Test
  void eventsOfTheWholeLifeArriveInOrder() {
    runner
        .withPropertyValues("memberlist.join.seeds=" + seed)
        .withBean(Chatty.class)
        .withBean(Ears.class, () -> ears)
        .run(context -> assertThat(context).hasNotFailed());

    await().until(() -> other.heard().contains(5));
    assertThat(other.heard()).containsExactly(1, 2, 3, 4, 5);
    assertThat(ears.heard).as("none once beans are destroyed").containsExactly(1, 2, 3, 4);
  }

  @Test
  void aJobThatEndsBeforeItHasJoinedStillDeliversItsEvents() {
    var lifecycle = new AtomicReference<MemberlistLifecycle>();
    SeedProvider answersOnlyAtTheStop =
        () -> {
          await().until(() -> lifecycle.get() != null && !lifecycle.get().isRunning());
          return List.of(seed);
        };

    runner
        .withBean(SeedProvider.class, () -> answersOnlyAtTheStop)
        .run(context -> {
          lifecycle.set(context.getBean(MemberlistLifecycle.class));
          context.getBean(ClusterEventPublisher.class).publish(note(1));
        });

    await().until(() -> other.heard().equals(List.of(1)));
  }

  @Test
  void aJobThatCouldNotJoinSaysThatItsEventsReachedNobody(CapturedOutput output) {
    var events = new AtomicReference<ClusterEvents>();

    runner
        .withPropertyValues("memberlist.join.seeds=" + seed, "memberlist.label=wrong")
        .run(context -> {
          events.set(context.getBean(ClusterEvents.class));
          events.get().publish(note(1));
          events.get().publish(note(2));
        });

    assertThat(events.get().counts().get(Outcome.UNSENT)).isEqualTo(2);
    assertThat(output).contains("stops without having joined", "2 cluster events");
  }

  @Test
  void eventsWaitForTheListenersOfAnApplicationThatStartsItsNodeItself() {
    var node = peers.join("app", seed);

    runner
        .withBean(Memberlist.class, () -> node)
        .withBean(Chatty.class)
        .withBean(
            Ears.class,
            () -> {
              other.events.publish(note(100));
              await().until(() -> other.node.statistics().get(Metric.CHANNEL_SENT) == 1);
              await().until(() -> other.node.statistics().get(Metric.CHANNEL_BACKLOG) == 0);
              return ears;
            })
        .run(context -> {
          await().until(() -> ears.heard.contains(2));
          assertThat(ears.heard).containsExactlyInAnyOrder(1, 100, 2);
        });
  }

  @Test
  void aListenerMayComeAfterTheFirstEvent() {
    var heard = new CopyOnWriteArrayList<Note>();
    class Late implements ApplicationListener<PayloadApplicationEvent<Note>> {
      @Override
      public void onApplicationEvent(PayloadApplicationEvent<Note> event) {
        heard.add(event.getPayload());
      }
    }

    runner.run(context -> {
      var counts = context.getBean(ClusterEvents.class).counts();
      other.node.join(List.of(context.getBean(Memberlist.class).localNode().addressText()));
      other.events.publish(note(1));
      await().until(() -> counts.get(Outcome.UNKNOWN) == 1);

      context.addApplicationListener(new Late());
      other.events.publish(note(2));

      await().until(() -> heard.equals(List.of(note(2))));
    });
  }

  @Test
  void aListenerMayBeMadeWithForPayload() {
    var heard = new CopyOnWriteArrayList<Object>();

    runner
        .withPropertyValues(
            "memberlist.cluster-events.base-packages=" + Note.class.getPackageName())
        .run(context -> {
          context.addApplicationListener(ApplicationListener.forPayload(heard::add));
          other.node.join(List.of(context.getBean(Memberlist.class).localNode().addressText()));
          other.events.publish(note(1));

          await().until(() -> heard.contains(note(1)));
        });
  }

  @Test
  void anEventTooLargeForTheBacklogIsRefusedBeforeTheCommit() {
    int limit = 768 * 1024;
    runner
        .withPropertyValues("memberlist.channels.backlog-bytes=1MB")
        .run(context -> {
          var publisher = context.getBean(ClusterEventPublisher.class);
          var largest = "x".repeat(limit - 68);
          var transaction = new TransactionTemplate(new NoDatabase());

          publisher.publish(new Note(1, largest));

          assertThatThrownBy(() ->
                  transaction.executeWithoutResult(
                      status -> publisher.publish(new Note(1, largest + "x"))))
              .hasMessageContaining("takes %s bytes; at most %s", limit + 1, limit)
              .hasMessageContaining("memberlist.channels.backlog-bytes");
        });
  }

  @Test
  void aCodecBeanComesBeforeJackson() {
    withJackson
        .withBean(RecordClusterEventCodec.class)
        .run(context -> {
          context.getBean(Memberlist.class).join(List.of(seed));
          context.getBean(ClusterEventPublisher.class).publish(note(1));

          await().until(() -> other.heard().equals(List.of(1)));
        });
  }
}
