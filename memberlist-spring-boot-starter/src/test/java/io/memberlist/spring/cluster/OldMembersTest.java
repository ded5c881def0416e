package io.memberlist.spring.cluster;

import static io.memberlist.spring.cluster.EventMember.note;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.awaitility.Awaitility.await;
import static org.mockito.AdditionalAnswers.answerVoid;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.Tags;
import io.memberlist.broadcast.ClusterBroadcastOptions;
import io.memberlist.channel.Audience;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.Refusal;
import io.memberlist.spring.cluster.ClusterEventCounts.Outcome;
import io.memberlist.spring.cluster.EventMember.Note;
import io.memberlist.spring.discovery.ServiceTags;
import io.memberlist.spring.internal.events.EventSettings;
import io.memberlist.spring.internal.events.legacy.Envelope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.mock.env.MockEnvironment;

/** Members without channels, behind a mock. The interop module has real ones. */
@ExtendWith(OutputCaptureExtension.class)
class OldMembersTest {

  private static final Map<String, String> APPLICATION = Map.of(ServiceTags.APP, "orders");
  private static final RecordClusterEventCodec CODEC = new RecordClusterEventCodec();

  private final Memberlist node = mock(Memberlist.class);
  private final Map<String, Node> members = new ConcurrentHashMap<>();
  private final List<byte[]> onChannel = new ArrayList<>();
  private final Map<String, List<byte[]>> received = new ConcurrentHashMap<>();
  private final CompletableFuture<Void> silence = new CompletableFuture<>();
  private final AtomicBoolean failed = new AtomicBoolean();
  private ChannelHandler handler;
  private EventMember local;

  @BeforeEach
  void start() {
    var channel = mock(Channel.class);
    Audience audience = onChannel::add;
    doAnswer(call -> onChannel.add(call.getArgument(0))).when(channel).send(any());
    when(channel.to(any())).thenReturn(audience);
    when(node.config()).thenReturn(Config.local().name("new").build());
    when(node.node(any())).then(call -> Optional.ofNullable(members.get(call.getArgument(0))));
    when(node.channel(any(), any()))
        .then(
            call -> {
              handler = call.getArgument(1);
              return channel;
            });
    doAnswer(call -> sendReliable(call.getArgument(0), call.getArgument(1)))
        .when(node)
        .sendReliable(any(), any());
    member("new", APPLICATION);
    local = new EventMember(node);
  }

  @AfterEach
  void end() {
    local.events.close();
    silence.complete(null);
  }

  private boolean sendReliable(Node member, byte[] message) {
    if (member.name().equals("silent")) {
      silence.join();
    }
    if (member.name().equals("flaky") && !failed.getAndSet(true)) {
      throw new IllegalStateException("connection reset");
    }
    return received.get(member.name()).add(message);
  }

  private Node member(String name, Map<String, String> tags) {
    var member = mock(Node.class);
    when(member.name()).thenReturn(name);
    when(member.tags()).thenReturn(tags);
    when(member.meta()).thenReturn(Tags.encode(tags));
    when(member.state()).thenReturn(NodeState.ALIVE);
    when(member.versions()).thenReturn(Node.Versions.NONE);
    members.put(name, member);
    received.put(name, new CopyOnWriteArrayList<>());
    return member;
  }

  private void refuse(String name, Map<String, String> tags) {
    handler.refused(member(name, tags), Refusal.NO_CHANNELS, onChannel);
  }

  private List<Integer> awaitNotes(String name, int count) {
    await().until(() -> received.get(name).size() >= count);
    return received.get(name).stream()
        .map(message -> CODEC.read(Envelope.decode(message).body(), Note.class).number())
        .toList();
  }

  @Test
  void oldApplicationsGetTheSameEnvelopesInOrderBesideASilentOne(CapturedOutput output) {
    local.events.publish(note(1));
    local.events.to("orders").publish(note(2));
    local.events.publish(note(3));

    refuse("serf", Map.of("role", "web"));
    List.of("silent", "flaky", "old").forEach(name -> refuse(name, APPLICATION));

    assertThat(awaitNotes("old", 2)).containsExactly(1, 3);
    assertThat(awaitNotes("flaky", 2)).containsExactly(1, 3);
    assertThat(received.get("flaky").get(0)).isEqualTo(received.get("old").get(0));
    assertThat(received.get("old")).as("too large to gossip").allMatch(each -> each.length > 1024);
    assertThat(received.get("serf")).isEmpty();
    assertThat(local.count(Outcome.UNSENT)).isEqualTo(3);
    assertThat(output)
        .contains("Member old did not get cluster event 'note', which has a target")
        .containsOnlyOnce("such as serf")
        .containsOnlyOnce("send-to-old-members=true")
        .containsOnlyOnce("send-to-old-members=false");
  }

  /** Evictions from others wait meanwhile, and each Go member refuses every eviction. */
  @Test
  void evictionsAreConvertedOnlyForOldApplications() {
    var beans = new DefaultListableBeanFactory();
    beans.registerSingleton("node", node);
    var handlers = new HashMap<String, ChannelHandler>();
    var channel = mock(Channel.class);
    when(channel.isRunning()).thenReturn(true);
    when(channel.random()).thenReturn(new Random(1));
    doAnswer(answerVoid(Runnable::run)).when(channel).execute(any());
    when(channel.to(any())).thenReturn(onChannel::add);
    doAnswer(
            call -> {
              handlers.put(call.getArgument(0), call.getArgument(1));
              return channel;
            })
        .when(node)
        .channel(any(), any());
    var maps = new ConcurrentMapCacheManager("prices");
    var evictions = new CacheEvictions(Set.of("prices"), () -> local.events, () -> List.of(maps));
    evictions.setBeanFactory(beans);
    var manager = (CacheManager) evictions.postProcessAfterInitialization(maps, "maps");
    evictions.afterSingletonsInstantiated();
    manager.getCache("prices").evict("tea");
    var caches = handlers.get("memberlist.caches");

    caches.refused(member("serf", Map.of()), Refusal.NO_CHANNELS, () -> fail("they were read"));
    caches.refused(member("old", APPLICATION), Refusal.NO_CHANNELS, onChannel);

    await().until(() -> !received.get("old").isEmpty());
    assertThat(CODEC.read(Envelope.decode(received.get("old").get(0)).body(), CacheEviction.class))
        .isEqualTo(new CacheEviction("prices", "text", "tea"));
  }

  @Test
  void anEchoOfANewMembersEventIsNeverDelivered() {
    local.events.publish(note(1));
    refuse("old", APPLICATION);
    awaitNotes("old", 1);

    assertThat(local.events.handle(received.get("old").get(0))).isTrue();

    assertThat(local.count(Outcome.DUPLICATE)).isOne();
    assertThat(local.count(Outcome.RECEIVED)).isZero();
  }

  @Test
  void whatAnOldMemberGossipsIsHeardOnceAndPassedOnUnchanged() {
    var gossip =
        new Envelope("1", "unannounced", 0, "note", "record", CODEC.write(note(7)), null).encode();

    local.events.handle(gossip);
    local.events.handle(gossip);
    handler.received("another new one", gossip);
    refuse("unannounced", Map.of());

    assertThat(local.heard()).containsExactly(7);
    assertThat(onChannel).containsExactly(gossip);
    awaitNotes("unannounced", 1);
    assertThat(received.get("unannounced")).containsExactly(gossip);
  }

  @Test
  void anApplicationThatAnnouncesNothingKnowsItsOldInstancesByTheirTags() {
    member("new", Map.of("team", "red"));
    local.events.publish(note(1));

    refuse("alertmanager", Map.of());
    refuse("old", Map.of("team", "blue"));

    assertThat(awaitNotes("old", 1)).containsExactly(1);
    assertThat(received.get("alertmanager")).isEmpty();
  }

  private ClusterEvents restartWith(String sendToOldMembers) {
    local.events.close();
    var context = new GenericApplicationContext();
    context.setEnvironment(
        new MockEnvironment().withProperty(EventSettings.SEND_TO_OLD_MEMBERS, sendToOldMembers));
    return new ClusterEvents(
        () -> node,
        () -> new ClusterEventTypes(List.of(Note.class)),
        () -> List.of(CODEC),
        ClusterBroadcastOptions.DEFAULT,
        false,
        context);
  }

  @Test
  void aPropertySendsToAnOldApplicationThatLooksLikeNone() {
    try (var events = restartWith("true")) {
      events.publish(note(1));

      refuse("unannounced", Map.of("team", "blue"));

      assertThat(awaitNotes("unannounced", 1)).containsExactly(1);
    }
  }

  @Test
  void aPropertySendsNothingToAProgramThatLooksLikeAnApplication() {
    try (var events = restartWith("false")) {
      events.publish(note(1));
      var program = member("go", APPLICATION);

      handler.refused(program, Refusal.NO_CHANNELS, () -> fail("the events were read"));

      assertThat(events.isOldApplication(program)).isFalse();
    }
  }

  @Test
  void theBacklogOfASilentMemberIsBounded(CapturedOutput output) {
    var large = "x".repeat(1 << 20);
    for (int i = 0; i < 20; i++) {
      local.events.publish(new Note(i, large));
    }

    refuse("silent", APPLICATION);

    assertThat(local.count(Outcome.UNSENT)).isEqualTo(5);
    assertThat(output).containsOnlyOnce("Cluster events did not reach silent");
  }
}
