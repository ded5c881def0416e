package io.memberlist.spring.internal.node.events;

import static io.memberlist.spring.internal.node.Nodes.address;
import static io.memberlist.spring.internal.node.Nodes.await;
import static io.memberlist.spring.internal.node.Nodes.runner;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Delegate;
import io.memberlist.Memberlist;
import io.memberlist.Tags;
import io.memberlist.spring.autoconfigure.MemberlistLifecycle;
import io.memberlist.spring.autoconfigure.NodeTags;
import io.memberlist.spring.event.NodeEvent;
import io.memberlist.spring.event.NodeJoinedEvent;
import io.memberlist.spring.event.NodeLeftEvent;
import io.memberlist.spring.internal.instances.ServiceTags;
import io.memberlist.spring.internal.jobs.MemberlistCoordinatorAutoConfiguration;
import io.memberlist.spring.internal.node.EventRecorder;
import io.memberlist.spring.internal.node.Nodes;
import io.memberlist.spring.internal.node.Peers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.context.ApplicationContext;

/** Each life of a member has a join and an end, whether that member restarts or this node. */
@Tag("sockets")
class RestartEventsTest {

  private static final Duration LIMIT = Duration.ofSeconds(10);

  @RegisterExtension private final Peers peers = new Peers();
  private final EventRecorder recorder = new EventRecorder();

  private List<String> heardOf(String name) {
    return recorder.of(NodeEvent.class).stream()
        .filter(event -> event.getNode().name().equals(name))
        .filter(event -> event instanceof NodeJoinedEvent || event instanceof NodeLeftEvent)
        .map(event -> event instanceof NodeLeftEvent left ? left.getReason().name() : "JOINED")
        .toList();
  }

  private static void restart(ApplicationContext context, Runnable meanwhile) {
    var lifecycle = context.getBean(MemberlistLifecycle.class);
    lifecycle.stop();
    context.getBean(Memberlist.class).shutdown();
    meanwhile.run();
    lifecycle.start();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theLifeChangesWithEachStartAndAtNoOtherTime(boolean discovery) {
    runner()
        .withConfiguration(AutoConfigurations.of(MemberlistCoordinatorAutoConfiguration.class))
        .withPropertyValues("memberlist.discovery.enabled=" + discovery)
        .run(context -> {
          var node = context.getBean(Memberlist.class);
          var first = node.localNode().tags().get(ServiceTags.LIFE);

          context.getBean(NodeTags.class).put("colour", "red");
          node.updateNode(LIMIT);
          assertThat(node.localNode().tags().get(ServiceTags.LIFE)).isEqualTo(first);

          restart(context, () -> {});
          assertThat(node.localNode().tags().get(ServiceTags.LIFE)).isNotNull().isNotEqualTo(first);
        });
  }

  @Test
  void membersThatLeftOrRestartedWhileThisNodeWasStoppedAreReported() {
    var seed = peers.start("seed");
    var leaver = peers.join("leaver", address(seed));
    var life = new AtomicReference<>("one");
    var delegate =
        new Delegate() {
          @Override
          public byte[] nodeMeta(int limit) {
            return Tags.encode(Map.of(ServiceTags.LIFE, life.get()));
          }
        };
    var restarter = Memberlist.create(Nodes.config("restarter").delegate(delegate).build());
    peers.add(restarter);
    restarter.join(List.of(address(seed)));
    await().until(() -> seed.numMembers() == 3);
    runner()
        .withPropertyValues("memberlist.join.seeds=" + address(seed))
        .withBean(EventRecorder.class, () -> recorder)
        .run(context -> {
          await().until(() -> !heardOf("leaver").isEmpty() && !heardOf("restarter").isEmpty());

          restart(
              context,
              () -> {
                leaver.leave(LIMIT);
                leaver.shutdown();
                life.set("two");
                restarter.updateNode(LIMIT);
                await().until(() -> seed.numMembers() == 2);
              });

          await().until(() -> heardOf("restarter").size() == 3);
          await().until(() -> heardOf("leaver").size() == 2);
          assertThat(heardOf("leaver")).containsExactly("JOINED", "LEFT");
          assertThat(heardOf("restarter")).containsExactly("JOINED", "LEFT", "JOINED");
          assertThat(heardOf("seed")).containsOnly("JOINED");
        });
  }

  @Test
  void theLastMemberIsReportedAlthoughNobodyAnswersTheJoin() {
    var seed = peers.start("seed");
    runner()
        .withPropertyValues("memberlist.join.seeds=" + address(seed))
        .withBean(EventRecorder.class, () -> recorder)
        .run(context -> {
          await().until(() -> !heardOf("seed").isEmpty());

          restart(context, seed::shutdown);

          await().until(() -> heardOf("seed").equals(List.of("JOINED", "LEFT")));
        });
  }
}
