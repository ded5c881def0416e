package io.memberlist.spring.internal.node.join;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.VetoException;
import io.memberlist.cluster.Ownership;
import io.memberlist.internal.net.FormerMember;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.MemberlistLifecycle;
import io.memberlist.spring.autoconfigure.SeedProvider;
import io.memberlist.spring.internal.jobs.MemberlistCoordinatorProperties;
import io.memberlist.spring.internal.node.NodeDecorator;
import io.memberlist.spring.internal.node.join.JoinBoard.Finding;
import io.memberlist.spring.internal.ownership.MemberlistOwnershipAutoConfiguration;
import io.memberlist.test.VirtualCluster;
import io.memberlist.test.VirtualNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/** An instance that cannot join owns the keys if its seeds are away, but not if they reject it. */
class SurvivorTest {

  private static final Duration JOIN_WAIT = new MemberlistCoordinatorProperties().getJoinWait();
  private static final Duration MOMENT = Duration.ofSeconds(3);

  private final VirtualCluster cluster = VirtualCluster.of(1).nodes(0).off();

  @AfterEach
  void end() {
    cluster.close();
  }

  private VirtualNode start(Config.Builder config) {
    var node = cluster.add(config.build());
    node.memberlist().start();
    return node;
  }

  private static Config.Builder named(String name) {
    return Config.lan().name(name);
  }

  private static String addressOf(VirtualNode node) {
    return node.memberlist().localNode().addressText();
  }

  private String hostThatIsDown() {
    var host = start(named("down"));
    var address = addressOf(host);
    host.kill();
    return address;
  }

  private ApplicationContextRunner instance(VirtualNode node, String... seeds) {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                MemberlistAutoConfiguration.class, MemberlistOwnershipAutoConfiguration.class))
        .withBean(NodeDecorator.class, () -> unused -> node.memberlist())
        .withBean(SeedProvider.class, () -> () -> List.of(seeds))
        .withPropertyValues(
            "memberlist.auto-startup=false",
            "memberlist.keep-alive=false",
            "memberlist.discovery.register=false",
            "memberlist.join.retry.max-retries=0",
            "memberlist.leave.enabled=false",
            "memberlist.trusted-network=true");
  }

  /** Makes the only attempt to join. Its thread advances the time, so this one waits. */
  private static void attempt(ApplicationContext context) {
    var ended = new CompletableFuture<Boolean>();
    context.getBean(Ownership.class);
    context.getBean(JoinBoard.class).afterEachAttempt(() -> ended.complete(true));
    context.getBean(MemberlistLifecycle.class).start();
    ended.join();
  }

  private boolean ownsAfter(Duration time, ApplicationContext context) {
    var ownership = context.getBean(Ownership.class);
    cluster.advance(time);
    return ownership.isMine("acme");
  }

  @Test
  void theSurvivorOfTwoHostsOwnsTheKeysAfterTheJoinWait() {
    var node = start(named("a"));
    instance(node, addressOf(node), hostThatIsDown())
        .run(context -> {
          attempt(context);

          assertThat(ownsAfter(JOIN_WAIT.minus(MOMENT), context)).isFalse();
          assertThat(ownsAfter(MOMENT.multipliedBy(2), context)).isTrue();
        });
  }

  @Test
  void withoutAJoinWaitItStillWaitsForAnAttempt() {
    instance(start(named("a")), hostThatIsDown())
        .withPropertyValues("memberlist.coordinator.join-wait=0")
        .run(context -> {
          // Without a start of the lifecycle, the seeds are never tried.
          assertThat(ownsAfter(JOIN_WAIT, context)).isFalse();

          attempt(context);

          assertThat(ownsAfter(MOMENT, context)).isTrue();
        });
  }

  @Test
  void minMembersStillKeepsItFromOwningAlone() {
    instance(start(named("a")), hostThatIsDown())
        .withPropertyValues("memberlist.ownership.min-members=2")
        .run(this::assertOwnsNothing);
  }

  private void assertOwnsNothing(ApplicationContext context) {
    attempt(context);
    assertThat(ownsAfter(JOIN_WAIT.multipliedBy(3), context)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"key", "label", "veto"})
  void aNewcomerThatOneSeedTurnsAwayOwnsNothing(String wrong) {
    var seed = start(named("seed").secretKey(key('A')));
    var config = named("a").secretKey(key('A'));
    var newcomer =
        switch (wrong) {
          case "key" -> config.secretKey(key('B'));
          case "label" -> config.label("other");
          default ->
              config.alive(member -> {
                if (member.name().equals("seed")) {
                  throw new VetoException("not this one");
                }
              });
        };

    instance(start(newcomer), addressOf(seed), hostThatIsDown()).run(this::assertOwnsNothing);
  }

  @Test
  void aNewcomerWithTheWrongKeyOwnsNothingIfItsSeedsAreRowsOfTheTable() {
    var row = FormerMember.mark("seed/" + addressOf(start(named("seed").secretKey(key('A')))));

    instance(start(named("a").secretKey(key('B'))), row).run(this::assertOwnsNothing);
  }

  private static byte[] key(char letter) {
    return ("sixteen bytes: " + letter).getBytes(UTF_8);
  }

  @Test
  void theWaitBeginsAgainWhenASeedThatHasTurnedItAwayStops() {
    instance(start(named("a")), hostThatIsDown())
        .run(context -> {
          var board = context.getBean(JoinBoard.class);
          assertThat(ownsAfter(MOMENT, context)).isFalse();
          board.found(Finding.TURNED_AWAY);
          assertThat(ownsAfter(JOIN_WAIT, context)).isFalse();

          board.found(Finding.SEEDS_AWAY);
          assertThat(ownsAfter(JOIN_WAIT.minus(MOMENT), context)).isFalse();
          assertThat(ownsAfter(MOMENT.multipliedBy(2), context)).isTrue();

          board.found(Finding.TURNED_AWAY);
          assertThat(ownsAfter(MOMENT, context)).as("the other is the newcomer now").isTrue();
        });
  }
}
