package io.memberlist.sample.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.spring.internal.node.join.JoinStatus;
import io.memberlist.spring.internal.ui.ClusterViews;
import io.memberlist.spring.internal.ui.PageHead;
import io.memberlist.spring.internal.ui.Recorders;
import io.memberlist.spring.internal.ui.UiHub;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PropagationTrackerTest {

  private static final JoinStatus JOINED =
      new JoinStatus(List.of(), true, 1, null, null, Map.of(), null);

  private final Recorders recorders = new Recorders();
  private final PropagationTracker tracker = new PropagationTracker((node, nanos, known) -> null);
  private final AtomicLong ahead = new AtomicLong();
  private final PropagationTracker later =
      new PropagationTracker((node, nanos, known) -> null, () -> System.nanoTime() + ahead.get());

  /** Nodes that are never started: only what their recorders are told matters here. */
  private record Views(List<View> views, List<List<String>> cut) implements ClusterViews {}

  private static Views views(List<List<String>> cut, String... names) {
    var views =
        Stream.of(names)
            .map(name ->
                new ClusterViews.View(name, Memberlist.of(Config.local().name(name).build()), true))
            .toList();
    return new Views(views, cut);
  }

  private String look(Views views) {
    return String.valueOf(tracker.update(views, recorders).get("spread"));
  }

  /** As a page gets it. */
  private String stories(Views views) {
    return new UiHub(
            views,
            recorders,
            new PageHead("", false, null, null),
            () -> JOINED,
            Clock.systemUTC(),
            1)
        .stateJson("a");
  }

  @Test
  void aChangeHasSpreadWhenAllButTheMemberItselfKnow() {
    var views = views(List.of(), "a", "b", "c");
    recorders.of("a").notifyLeave(failed("c"));
    assertThat(look(views)).contains("what=c failed", "known=[a], of=2}");

    recorders.of("b").notifyLeave(failed("c"));
    assertThat(look(views)).contains("known=[a, b], of=2, took=");
    assertThat(stories(views)).contains("everybody-knows");
  }

  /** Who opens the page later is told the time at which it was, not that of looking. */
  @Test
  void thatEverybodyKnowsHasTheTimeAtWhichTheLastOneHeard() {
    var views = views(List.of(), "a", "b", "c");
    recorders.of("a").notifyLeave(failed("c"));
    recorders.of("b").notifyLeave(failed("c"));

    var told = (Map<?, ?>) tracker.update(views, recorders).get("spread");

    long last = (Long) told.get("at") + (Long) told.get("took");
    assertThat(stories(views)).contains("{\"t\":" + last + ",\"k\":\"everybody-knows\"");
  }

  @Test
  void thatEverybodyKnowsSaysWhoToldWhom() {
    var telling = new PropagationTracker((node, nanos, known) -> node.equals("b") ? "a" : null);
    var views = views(List.of(), "a", "b", "c");
    recorders.of("a").notifyLeave(failed("c"));
    recorders.of("b").notifyLeave(failed("c"));

    telling.update(views, recorders);

    assertThat(stories(views))
        .containsPattern("\"told\":\\[\\[\"\",\"a\",0],\\[\"a\",\"b\",\\d+]]");
  }

  @Test
  void aSuspicionToldLateDoesNotHideTheFailureThatFollowedIt() {
    var views = views(List.of(), "a", "b", "c");
    recorders.of("a").notifyLeave(failed("c"));
    recorders.of("b").notifySuspect(failed("c"), List.of("b"));
    recorders.of("b").notifyLeave(failed("c"));

    assertThat(look(views)).contains("what=c failed", "known=[a, b]");
  }

  @Test
  void afterHalfAMinuteItIsSaidWhoIsMissing() {
    var views = viewsWith("b", calling("c", NodeState.ALIVE), "a", "c");
    recorders.of("a").notifyLeave(failed("c"));
    assertThat(spreadAfter(0, views)).doesNotContain("missing");

    assertThat(spreadAfter(31, views)).contains("of=2, missing=[b]}");
    assertThat(later.update(views, recorders).get("spreads")).isEqualTo(List.of());
  }

  @Test
  void whoCalledItFailedBeforeNeedNotHearOfIt() {
    var views = viewsWith("d", calling("c", NodeState.DEAD), "a", "b");

    assertThat(spreadOnceAAndBHaveToldOfC(views)).contains("known=[a, b, d], of=3, took=");
  }

  @Test
  void whoNeverHeardOfAMemberIsNotWaitedForWhenItEnds() {
    var views = views(List.of(), "a", "b", "d");

    assertThat(spreadOnceAAndBHaveToldOfC(views)).contains("known=[a, b], of=2, took=");
  }

  /** After a cut only the other side learns that a member is back. */
  @Test
  void whoNeverLostSightOfAMemberNeedNotHearThatItIsBack() {
    Stream.of("a", "b").forEach(it -> recorders.of(it).notifyJoin(node("c", NodeState.ALIVE)));

    assertThatDNeedNotHearOfC();
  }

  @Test
  void whoNeverSuspectedAMemberNeedNotHearThatItRefuted() {
    Stream.of("a", "b").forEach(it -> recorders.of(it).notifyRecover(node("c", NodeState.ALIVE)));

    assertThatDNeedNotHearOfC();
  }

  private void assertThatDNeedNotHearOfC() {
    var views = viewsWith("d", calling("c", NodeState.ALIVE), "a", "b", "c");
    assertThat(spreadAfter(0, views)).contains("known=[a, b], of=3}");
    assertThat(spreadAfter(3, views)).contains("known=[a, b, d], of=3, took=");
  }

  /** After a heal, a member that was cut off alone sees each of the others come back. */
  @Test
  void whatAllButOneHaveLongKnownHasNotSpreadInNoTime() {
    var views = viewsWith("d", calling("c", NodeState.ALIVE), "a", "c");
    recorders.of("a").notifyJoin(node("c", NodeState.ALIVE));
    spreadAfter(0, views);

    assertThat(spreadAfter(3, views)).isEqualTo("null");
    assertThat(later.update(views, recorders).get("spreads")).isEqualTo(List.of());
  }

  @Test
  void whoKnowsOnlyTheFormerLifeOfAMemberIsMissing() {
    var views = viewsWith("d", calling("c", NodeState.ALIVE), "a", "c");
    recorders.of("a").notifyJoin(node("c", NodeState.ALIVE, 2));
    spreadAfter(0, views);

    assertThat(spreadAfter(31, views)).contains("of=2, missing=[d]}");
  }

  private String spreadOnceAAndBHaveToldOfC(Views views) {
    recorders.of("a").notifyLeave(failed("c"));
    recorders.of("b").notifyLeave(failed("c"));
    assertThat(spreadAfter(0, views)).contains("known=[a, b], of=3}");
    return spreadAfter(3, views);
  }

  private String spreadAfter(int seconds, Views views) {
    ahead.set(TimeUnit.SECONDS.toNanos(seconds));
    return String.valueOf(later.update(views, recorders).get("spread"));
  }

  private static Views viewsWith(String name, Memberlist memberlist, String... others) {
    var all = new ArrayList<>(views(List.of(), others).views());
    all.add(new ClusterViews.View(name, memberlist, true));
    return new Views(all, List.of());
  }

  private static Memberlist calling(String name, NodeState state) {
    return (Memberlist)
        Proxy.newProxyInstance(
            PropagationTrackerTest.class.getClassLoader(),
            new Class<?>[] {Memberlist.class},
            (proxy, method, arguments) ->
                arguments != null && name.equals(arguments[0])
                    ? Optional.of(node(name, state))
                    : Optional.empty());
  }

  @Test
  void theLast20ChangesThatReachedAllAreKept() {
    var views = views(List.of(), "a", "b");
    for (int i = 0; i < 25; i++) {
      recorders.of("a").notifyLeave(failed("n" + i));
      recorders.of("b").notifyLeave(failed("n" + i));
      tracker.update(views, recorders);
    }

    assertThat((List<?>) tracker.update(views, recorders).get("spreads"))
        .hasSize(20)
        .first()
        .asString()
        .contains("what=n5 failed");
  }

  @Test
  void ofWhatHappenedWhileNobodyWatchedTheLatestIsShown() {
    var views = views(List.of(), "a");
    for (int i = 0; i < 200; i++) {
      recorders.of("a").notifyLeave(failed("n" + i));
    }

    assertThat(look(views)).contains("what=n199 failed");
  }

  @Test
  void aFailureAfterARestartIsMeasuredFromTheCutThatCausedIt() {
    var views = views(List.of(), "a", "b");
    ahead.set(TimeUnit.SECONDS.toNanos(-36));
    later.killed("c");
    later.restarted("c");
    ahead.set(TimeUnit.SECONDS.toNanos(-6));
    later.cut();
    recorders.of("a").notifyLeave(failed("c"));

    var detection = (Map<?, ?>) later.update(views, recorders).get("detection");

    assertThat(detection.get("kind")).isEqualTo("cut");
    assertThat((Long) detection.get("took")).isBetween(6_000L, 35_000L);
  }

  @Test
  void inACutNetworkOnlyTheOwnSideCanKnow() {
    var views = views(List.of(List.of("a", "b"), List.of("c", "d")), "a", "b", "c", "d");

    recorders.of("a").notifyLeave(failed("c"));
    recorders.of("b").notifyLeave(failed("c"));
    assertThat(look(views)).contains("known=[a, b], of=2, took=");
  }

  @Test
  void aNewcomersFirstSightOfTheOthersIsNoChange() {
    var views = views(List.of(), "a", "b", "c");
    sees("a", "a");
    sees("b", "b", "a");
    sees("a", "b");
    tracker.update(views(List.of(), "a", "b"), recorders);

    sees("c", "c");
    sees("a", "c");
    sees("c", "a", "b");
    sees("b", "c");

    assertThat(look(views)).contains("what=c joined", "known=[a, b], of=2, took=");
    assertThat(changes(views)).containsExactly("b joined", "c joined");
  }

  @Test
  void aRestartIsOneChangeAndAReturnAfterACutIsOneToo() {
    var views = views(List.of(), "a", "b");
    sees("a", "a");
    sees("b", "b", "a");
    sees("a", "b");
    tracker.update(views, recorders);

    tracker.restarted("b");
    sees("b", "b", "a");
    sees("a", "b");
    assertThat(changes(views)).containsExactly("b joined", "b joined");

    sees("b", "a");
    assertThat(changes(views)).containsExactly("b joined", "b joined", "a joined");
  }

  private void sees(String view, String... members) {
    Stream.of(members)
        .forEach(member -> recorders.of(view).notifyJoin(node(member, NodeState.ALIVE)));
  }

  private List<String> changes(Views views) {
    var spreads = (List<?>) tracker.update(views, recorders).get("spreads");
    return spreads.stream().map(each -> (String) ((Map<?, ?>) each).get("what")).toList();
  }

  private static Node failed(String name) {
    return node(name, NodeState.DEAD);
  }

  private static Node node(String name, NodeState state) {
    return node(name, state, 1);
  }

  private static Node node(String name, NodeState state, long incarnation) {
    return new Node(
        name,
        new byte[] {127, 0, 0, 1},
        7946,
        new byte[0],
        state,
        incarnation,
        Instant.EPOCH,
        new Node.Versions(1, 5, 2, 0, 0, 0),
        null);
  }
}
