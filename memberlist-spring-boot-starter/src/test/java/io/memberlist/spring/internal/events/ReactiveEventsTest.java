package io.memberlist.spring.internal.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.ReactiveClusterEventPublisher;
import io.memberlist.spring.internal.cache.MemberlistCacheEvictionAutoConfiguration;
import io.memberlist.spring.internal.cache.NoDatabase;
import io.memberlist.spring.test.ReactiveDatabase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

@Tag("sockets")
class ReactiveEventsTest {

  private final ApplicationContextRunner bare =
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
          .withBean(Listener.class);
  private final ApplicationContextRunner runner = bare.withBean(ReactiveDatabase.class);

  @ClusterEvent("reactive-note")
  record Note(String text) {}

  static class Listener {
    final List<String> heard = new CopyOnWriteArrayList<>();

    @EventListener
    void on(Note note) {
      heard.add(note.text());
    }
  }

  @Test
  void thePlainPublisherRefusesPipelinesOnlyIfTheyMayBeInATransaction() {
    var operator = TransactionalOperator.create(new ReactiveDatabase());
    var noR2dbc = bare.withClassLoader(new FilteredClassLoader("org.springframework.r2dbc"));
    noR2dbc.run(context -> assertThat(plainly(context).block()).isNotBlank());
    for (var reactive :
        List.of(
            bare, // A manager of R2DBC need not be a bean.
            noR2dbc.withBean(ReactiveDatabase.class),
            noR2dbc.withBean(TransactionalOperator.class, () -> operator))) {
      reactive.run(context ->
          assertThatIllegalStateException()
              .isThrownBy(plainly(context)::block)
              .withMessageContaining("ReactiveClusterEventPublisher"));
    }
  }

  @Test
  void thePlainPublisherServesBlockingCodeBesideR2dbc() {
    var blocking = new TransactionTemplate(new NoDatabase());
    bare.run(context -> {
      var publisher = context.getBean(ClusterEventPublisher.class);

      publisher.publish(new Note("plain"));
      Mono.just(new Note("within"))
          .map(note -> blocking.execute(status -> publisher.publish(note)))
          .block();

      await().until(() -> context.getBean(Listener.class).heard.equals(List.of("plain", "within")));
    });
  }

  private static Mono<String> plainly(ApplicationContext context) {
    return Mono.just(new Note("plain")).map(context.getBean(ClusterEventPublisher.class)::publish);
  }

  @Test
  void sharedCachesNeedTheManagerOfAnOperatorAsABean() {
    var operator = TransactionalOperator.create(new ReactiveDatabase());
    var caching =
        bare.withConfiguration(
                AutoConfigurations.of(MemberlistCacheEvictionAutoConfiguration.class))
            .withBean("orders", TransactionalOperator.class, () -> operator)
            .withBean(CacheManager.class, () -> new ConcurrentMapCacheManager("prices"));
    var sharing = caching.withPropertyValues("memberlist.cache-eviction.enabled=true");

    caching.run(context -> assertThat(context).hasNotFailed());
    sharing.withBean(ReactiveDatabase.class).run(context -> assertThat(context).hasNotFailed());
    sharing.run(context ->
        assertThat(context)
            .getFailure()
            .hasMessageContainingAll("'orders'", "Make its ReactiveTransactionManager a bean"));
  }

  @Test
  void eventsAreSentAfterTheCommitAndInOrder() {
    runner.run(context -> {
      var publisher = context.getBean(ReactiveClusterEventPublisher.class);
      var transaction = TransactionalOperator.create(context.getBean(ReactiveDatabase.class));
      var undone =
          publisher.publish(new Note("undone")).then(Mono.error(new ArithmeticException()));
      var kept =
          publisher
              .publish(new Note("first"))
              .then(ReactiveDatabase.query())
              .then(publisher.publish(new Note("second")))
              .then(publisher.publish(new Note("outside")).contextWrite(all -> Context.empty()));

      transaction.transactional(undone).onErrorComplete().block();
      transaction.transactional(kept).block();

      var heard = context.getBean(Listener.class).heard;
      await().until(() -> heard.contains("second"));
      assertThat(heard).containsExactly("outside", "first", "second");
    });
  }

  @Test
  void eventsGoToTheirTargetAndFailuresToTheSubscriber() {
    runner.run(context -> {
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
