package io.memberlist.spring.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.MemberlistConnectionDetails;
import io.memberlist.spring.autoconfigure.SeedProvider;
import io.memberlist.spring.internal.node.join.Seeds;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

/**
 * Which seeds an instance still contacts, in virtual time, once its provider's answer has changed.
 */
class ProvidedSeedsTest {

  private static final Duration MANY_ROUNDS = Duration.ofMinutes(5);

  private volatile Supplier<List<String>> registry = () -> List.of("peer-1", "peer-2");

  private ApplicationContextRunner instance(String... configuredSeeds) {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                MemberlistTestAutoConfiguration.class, MemberlistAutoConfiguration.class))
        .withBean(MemberlistConnectionDetails.class, () -> () -> List.of(configuredSeeds))
        .withBean(SeedProvider.class, () -> () -> registry.get())
        .withPropertyValues(
            "memberlist.name=lasting",
            "memberlist.test.seed=1",
            "memberlist.trusted-network=true",
            "memberlist.join.fail-fast=true",
            "memberlist.leave.propagation-delay=0");
  }

  /** Stops peer-1, and later starts a node at its address that knows nobody. */
  private static boolean contactsSuccessorOfFirstPeer(ApplicationContext context) {
    var cluster = context.getBean(TestCluster.class);
    cluster.awaitConverged();
    // The second peer has joined the first, and would look for it too.
    for (var name : List.of("peer-2", "peer-1")) {
      var peer = cluster.virtual().node(name).memberlist();
      peer.leave(Duration.ofSeconds(10));
      peer.shutdown();
    }
    cluster.advance(MANY_ROUNDS);
    var successor = cluster.virtual().node("peer-1").memberlist();
    successor.start();
    cluster.advance(MANY_ROUNDS);
    return successor.numMembers() > 1;
  }

  @Test
  void aSeedThatTheProviderHasDroppedIsLeftAloneUntilItIsNamedAgain() {
    instance()
        .run(context -> {
          registry = () -> List.of("peer-2");
          assertThat(contactsSuccessorOfFirstPeer(context)).isFalse();

          registry = () -> List.of("peer-1");
          context.getBean(TestCluster.class).advance(MANY_ROUNDS);
          assertThat(context.getBean(Memberlist.class).numMembers()).isEqualTo(2);
        });
  }

  @Test
  void aConfiguredSeedStays() {
    instance("peer-1")
        .run(context -> {
          registry = () -> List.of("peer-2");
          assertThat(contactsSuccessorOfFirstPeer(context)).isTrue();
        });
  }

  @Test
  void aSeedOfTheApplicationsOwnJoinStays() {
    registry = () -> List.of("peer-2");
    instance()
        .run(context -> {
          context.getBean(Memberlist.class).join(List.of("peer-1"));
          assertThat(contactsSuccessorOfFirstPeer(context)).isTrue();
        });
  }

  enum Outage {
    EMPTY_LIST,
    EXCEPTION,
    CHECKED_EXCEPTION
  }

  private void begin(Outage outage) {
    registry =
        () ->
            switch (outage) {
              case EMPTY_LIST -> List.of();
              case EXCEPTION -> throwUndeclared(new IllegalStateException("the registry is down"));
              case CHECKED_EXCEPTION -> throwUndeclared(new IOException("the registry is down"));
            };
  }

  /** Throws a checked exception as Kotlin can. */
  @SuppressWarnings("unchecked")
  private static <E extends Exception> List<String> throwUndeclared(Exception e) throws E {
    e.setStackTrace(new StackTraceElement[0]); // It is logged in every round.
    throw (E) e;
  }

  @ParameterizedTest
  @EnumSource
  void anOutageOfTheProviderWithdrawsNothing(Outage outage) {
    instance()
        .run(context -> {
          begin(outage);
          assertThat(contactsSuccessorOfFirstPeer(context)).isTrue();
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aPartitionHealsWhileTheProviderFailsOrNamesOnlyThisInstance(boolean fails) {
    instance()
        .run(context -> {
          var cluster = context.getBean(TestCluster.class);
          var node = context.getBean(Memberlist.class);
          registry =
              () -> fails ? throwUndeclared(new IllegalStateException()) : List.of("lasting");
          cluster.partition("lasting");
          cluster.advance(MANY_ROUNDS);
          assertThat(node.numMembers()).isOne();

          cluster.heal();
          cluster.advance(MANY_ROUNDS);
          assertThat(node.numMembers()).isEqualTo(3);
        });
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void aCheckedExceptionIsLoggedAndTheOtherSeedsAreJoined(CapturedOutput output) {
    begin(Outage.CHECKED_EXCEPTION);

    instance("peer-1")
        .run(context -> assertThat(context.getBean(Memberlist.class).node("peer-1")).isPresent());

    assertThat(output).contains("failed and was skipped", "IOException: the registry is down");
  }

  @Test
  void anInterruptOfTheProviderIsKept() {
    instance("peer-1")
        .run(context -> {
          registry = () -> throwUndeclared(new InterruptedException());

          var seeds = context.getBean(Seeds.class).forJoin();

          assertThat(Thread.interrupted()).isTrue();
          assertThat(seeds).containsExactly("peer-1");
        });
  }
}
