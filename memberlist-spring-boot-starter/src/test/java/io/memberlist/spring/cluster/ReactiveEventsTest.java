package io.memberlist.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.cluster.MemberlistClusterEventsAutoConfiguration;
import io.memberlist.spring.test.ReactiveDatabase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.event.EventListener;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

@ExtendWith(OutputCaptureExtension.class)
class ReactiveEventsTest {

  private static final String HOOKED = "Added hooks to Reactor";

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  MemberlistAutoConfiguration.class,
                  MemberlistClusterEventsAutoConfiguration.class))
          .withPropertyValues(
              "spring.application.name=shop",
              "memberlist.bind-addr=127.0.0.1",
              "memberlist.bind-port=0",
              "memberlist.leave.propagation-delay=0")
          .withBean(ReactiveDatabase.class)
          .withBean(Listener.class);

  @ClusterEvent("reactive-note")
  record Note(String text) {}

  static class Listener {
    final List<String> heard = new CopyOnWriteArrayList<>();

    @EventListener
    void on(Note note) {
      heard.add(note.text());
    }
  }

  record ReactiveUser(ReactiveClusterEventPublisher publisher) {}

  record PlainUser(ClusterEventPublisher publisher) {}

  record LateUser(ObjectProvider<ClusterEventPublisher> publisher) {}

  @Test
  void listenersEvictionsAndTheReactivePublisherNeedNoHooks(CapturedOutput output) {
    runner
        .withBean(ReactiveUser.class)
        .withBean(CacheManager.class, () -> new ConcurrentMapCacheManager("prices"))
        .withPropertyValues(
            "memberlist.cache-eviction.enabled=true", "memberlist.cache-eviction.caches=prices")
        .run(
            context -> {
              context.getBean(CacheManager.class).getCache("prices").evict("A-1");
              context.getBean(ReactiveUser.class).publisher().publish(new Note("a")).block();
              assertThat(output).doesNotContain(HOOKED);
            });
  }

  @Test
  void aBeanThatObtainsThePlainPublisherGetsHooksAndOneLine(CapturedOutput output) {
    runner
        .withBean(LateUser.class)
        .run(
            context -> {
              assertThat(output).contains(HOOKED);
              context.getBean(LateUser.class).publisher().getObject().publish(new Note("a"));
              assertThat(output).containsOnlyOnce(HOOKED);
            });
  }

  @Test
  void thePropertyForcesTheHooksOffOrOn(CapturedOutput output) {
    runner
        .withBean(PlainUser.class)
        .withPropertyValues("memberlist.cluster-events.reactor-hooks=false")
        .run(context -> context.getBean(PlainUser.class).publisher().publish(new Note("a")));
    assertThat(output).doesNotContain(HOOKED);

    runner
        .withPropertyValues("memberlist.cluster-events.reactor-hooks=true")
        .run(context -> assertThat(output).contains(HOOKED));
  }

  @Test
  void eventsAreSentAfterTheCommitAndInOrder() {
    runner.run(
        context -> {
          var publisher = context.getBean(ReactiveClusterEventPublisher.class);
          var transaction = TransactionalOperator.create(context.getBean(ReactiveDatabase.class));
          var undone =
              publisher.publish(new Note("undone")).then(Mono.error(new ArithmeticException()));
          var kept =
              publisher
                  .publish(new Note("first"))
                  .then(ReactiveDatabase.query())
                  .then(publisher.publish(new Note("second")))
                  .then(
                      publisher.publish(new Note("outside")).contextWrite(all -> Context.empty()));

          transaction.transactional(undone).onErrorComplete().block();
          transaction.transactional(kept).block();

          var heard = context.getBean(Listener.class).heard;
          await().until(() -> heard.contains("second"));
          assertThat(heard).containsExactly("outside", "first", "second");
        });
  }

  @Test
  void eventsGoToTheirTargetAndFailuresToTheSubscriber() {
    runner.run(
        context -> {
          var publisher = context.getBean(ReactiveClusterEventPublisher.class);
          var local = context.getBean(Memberlist.class).localNode();
          var undeclared = publisher.publish("no event");

          publisher.to("other").publish(new Note("other")).block();
          publisher.to("shop").publish(new Note("shop")).block();
          publisher.to(local).publish(new Note("member")).block();

          var heard = context.getBean(Listener.class).heard;
          await().until(() -> heard.contains("member"));
          assertThat(heard).containsExactly("shop", "member");
          assertThatIllegalArgumentException().isThrownBy(undeclared::block);
        });
  }

  @Test
  void withoutReactorThereIsNoReactivePublisher() {
    runner
        .withClassLoader(new FilteredClassLoader(Mono.class))
        .run(context -> assertThat(context).doesNotHaveBean(ReactiveClusterEventPublisher.class));
  }
}
