package io.memberlist.spring.internal.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventCodec;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.ReceivedClusterEvent;
import io.memberlist.spring.internal.cache.NoDatabase;
import io.memberlist.spring.internal.events.ClusterEventCounts.Outcome;
import io.memberlist.spring.test.ReactiveDatabase;
import io.memberlist.spring.test.SharedEvent;
import java.io.IOException;
import java.net.URL;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

/** What one service publishes, as it goes out of its node, and what another makes of it. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class ServicesTest {

  private static final String SNAKE = "spring.jackson.property-naming-strategy=SNAKE_CASE";

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  JacksonAutoConfiguration.class,
                  MemberlistAutoConfiguration.class,
                  MemberlistClusterEventsAutoConfiguration.class))
          .withPropertyValues(
              "memberlist.bind-addr=127.0.0.1",
              "memberlist.bind-port=0",
              "memberlist.leave.propagation-delay=0",
              "memberlist.cluster-events.publish-locally=false");

  sealed interface StockEvent {}

  @ClusterEvent("article-sold")
  record ArticleSold(String articleNumber, int soldPieces, Duration timeToShip)
      implements StockEvent {}

  private static final ArticleSold SOLD = new ArticleSold("A-1", 3, Duration.ofHours(2));

  @Configuration(proxyBeanMethods = false)
  @AutoConfigurationPackage
  static class Here {}

  /** Hears what the methods of its subclasses say. */
  abstract static class Ears {
    final List<Object> heard = new CopyOnWriteArrayList<>();
  }

  static class Typed extends Ears {
    @EventListener
    void on(ArticleSold event) {
      heard.add(event);
    }
  }

  static class Sealed extends Ears {
    @EventListener
    void on(StockEvent event) {
      heard.add(event);
    }
  }

  static class Wrapped extends Ears {
    @EventListener
    void on(ReceivedClusterEvent<ArticleSold> event) {
      heard.add(event.getEvent());
    }
  }

  static class Everything extends Ears {
    @EventListener
    void on(Object event) {
      heard.add(event);
    }
  }

  static class AnyReceived extends Ears {
    @EventListener
    void on(ReceivedClusterEvent<?> event) {
      heard.add(event.getEvent());
    }
  }

  static class Interface extends Ears
      implements ApplicationListener<PayloadApplicationEvent<ArticleSold>> {
    @Override
    public void onApplicationEvent(PayloadApplicationEvent<ArticleSold> event) {
      heard.add(event.getPayload());
    }
  }

  static class Elsewhere extends Ears {
    @EventListener
    void on(SharedEvent event) {
      heard.add(event);
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Lambda {
    final List<Object> heard = new CopyOnWriteArrayList<>();

    @Bean
    ApplicationListener<PayloadApplicationEvent<ArticleSold>> lambda() {
      return event -> heard.add(event.getPayload());
    }
  }

  private static ClusterEvents events(AssertableApplicationContext context) {
    return context.getBean(ClusterEvents.class);
  }

  private static long sent(AssertableApplicationContext context) {
    return events(context).counts().get(Outcome.PUBLISHED);
  }

  private static EventWriter writer(AssertableApplicationContext context) {
    return new EventWriter(
        () -> context.getBean(ClusterEventTypes.class),
        () -> List.of(context.getBean(ClusterEventCodec.class)),
        Integer.MAX_VALUE);
  }

  /** Delivers messages of the member "a" on the calling thread. */
  private static void receive(AssertableApplicationContext context, List<byte[]> messages) {
    var parts =
        (EventChannel.Parts)
            ((Supplier<?>) ReflectionTestUtils.getField(events(context), "parts")).get();
    for (var bytes : messages) {
      ReflectionTestUtils.invokeMethod(parts.reader(), "receive", "a", EventMessage.decode(bytes));
    }
  }

  /** What a service writes. */
  private List<byte[]> published(Object event, String... properties) {
    var messages = new ArrayList<byte[]>();
    runner
        .withPropertyValues(properties)
        .run(context -> {
          var writer = writer(context);
          writer.write(
              event, EventMessage.ALL, Integer.MAX_VALUE); // the first of a type takes another path
          var bytes = writer.write(event, EventMessage.ALL, Integer.MAX_VALUE).encode();
          messages.add(bytes);
        });
    return messages;
  }

  private List<Object> heard(
      List<byte[]> messages, Class<? extends Ears> listener, String... properties) {
    var heard = new ArrayList<Object>();
    runner
        .withPropertyValues(properties)
        .withUserConfiguration(Here.class, listener)
        .run(context -> {
          receive(context, messages);
          heard.addAll(context.getBean(listener).heard);
        });
    return heard;
  }

  @Test
  void eachServiceMaySetUpItsJackson() {
    assertThat(heard(published(SOLD, SNAKE), Typed.class)).containsExactly(SOLD);
    assertThat(heard(published(SOLD), Typed.class, SNAKE)).containsExactly(SOLD);
    assertThat(
            heard(
                published(SOLD, "spring.jackson.serialization.wrap-root-value=true"),
                Typed.class,
                "spring.jackson.deserialization.fail-on-unknown-properties=true"))
        .containsExactly(SOLD);
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        Typed.class,
        Sealed.class,
        Wrapped.class,
        Everything.class,
        AnyReceived.class,
        Interface.class
      })
  void whoeverListensHearsIt(Class<? extends Ears> listener) {
    assertThat(heard(published(SOLD), listener)).contains(SOLD);
  }

  @Test
  void aLambdaHearsWhatTheMethodSaysThatMakesIt() {
    var messages = published(SOLD);
    runner
        .withUserConfiguration(Lambda.class)
        .run(context -> {
          receive(context, messages);
          assertThat(context.getBean(Lambda.class).heard).containsExactly(SOLD);
        });
  }

  @Test
  void aListenerNeedNotBeABean() {
    var messages = published(SOLD);
    var heard = new CopyOnWriteArrayList<ApplicationEvent>();
    runner
        .withUserConfiguration(Here.class)
        .withInitializer(context -> context.addApplicationListener(heard::add))
        .run(context -> {
          receive(context, messages);
          assertThat(heard)
              .anyMatch(
                  e -> e instanceof PayloadApplicationEvent<?> p && p.getPayload().equals(SOLD));
        });
  }

  @Test
  void aTypeMayLieAnywhere() {
    var event = new SharedEvent("both know it");

    assertThat(heard(published(event), Elsewhere.class)).containsExactly(event);
  }

  @Test
  void whatNobodyHearsOrCanReadIsSaidOnceATypeWithARemedy(CapturedOutput output) {
    var unreadable =
        new EventMessage(
            new UUID(0, 1), 0, EventMessage.ALL, "article-sold", "cbor", new byte[] {1}, false);
    var another =
        new EventMessage(
            new UUID(0, 2), 0, EventMessage.ALL, "article-sold", "cbor", new byte[] {2}, false);
    var unheard = new ArrayList<>(published(new SharedEvent("one")));
    unheard.addAll(published(new SharedEvent("two")));

    heard(unheard, Typed.class);
    heard(List.of(unreadable.encode(), another.encode()), Typed.class);

    assertThat(output.toString().lines().filter(line -> line.contains("'shared-event' from")))
        .singleElement()
        .asString()
        .contains("Ignoring", "@ClusterEvent(\"shared-event\")", "@EventListener");
    assertThat(output.toString().lines().filter(line -> line.contains("'article-sold' from a")))
        .singleElement()
        .asString()
        .contains("WARN", "codec 'cbor' is not available");
  }

  @ClusterEvent("counted")
  record Counted(String text) {
    static final AtomicInteger READS = new AtomicInteger();

    @Override
    public String text() {
      READS.incrementAndGet();
      return text;
    }
  }

  @Test
  void afterTheFirstOfItsTypeAnEventIsSerializedOnce() {
    runner.run(context -> {
      events(context).publish(new Counted("first"));
      Counted.READS.set(0);
      events(context).publish(new Counted("second"));
      assertThat(Counted.READS).hasValue(1);
    });
  }

  @EnableTransactionManagement
  static class Sales {
    private final ClusterEventPublisher publisher;

    Sales(ClusterEventPublisher publisher) {
      this.publisher = publisher;
    }

    @Transactional
    public Mono<Void> sell() {
      publisher.publish(SOLD);
      return ReactiveDatabase.query().then();
    }
  }

  @Test
  void aReactiveTransactionalMethodIsRefusedThePlainPublisher() {
    runner
        .withBean(ReactiveDatabase.class)
        .withUserConfiguration(Sales.class)
        .run(context -> {
          assertThatThrownBy(context.getBean(Sales.class).sell()::block)
              .hasMessageContaining("ReactiveClusterEventPublisher");
          assertThat(sent(context)).isZero();
        });
  }

  @Test
  void othersAreToldAfterTheCommitOrNotAtAll(CapturedOutput output) {
    var transaction = new TransactionTemplate(new NoDatabase());
    runner.run(context -> {
      transaction.executeWithoutResult(status -> {
        events(context).publish(SOLD);
        assertThat(sent(context)).isZero();
      });
      assertThat(sent(context)).isOne();
    });
    runner.run(context -> {
      transaction.executeWithoutResult(status -> {
        events(context).publish(SOLD);
        status.setRollbackOnly();
      });
      transaction.executeWithoutResult(status -> {
        events(context).publish(SOLD);
        TransactionSynchronizationManager.getSynchronizations()
            .forEach(each -> each.afterCompletion(TransactionSynchronization.STATUS_UNKNOWN));
        status.setRollbackOnly();
      });
      assertThat(output).contains("unknown whether its transaction committed");
      assertThat(events(context).counts().get(Outcome.UNSENT)).isOne();
      assertThat(sent(context)).isZero();
    });
  }

  /** JPA reports a connection that breaks during the commit like this. */
  @Test
  void theEventOfAFailedCommitIsLoggedButNotCountedAsLost(CapturedOutput output) {
    var database = new NoDatabase();
    database.failure = new DataAccessResourceFailureException("connection lost");
    var transaction = new TransactionTemplate(database);
    runner.run(context -> {
      assertThatThrownBy(() -> transaction.execute(status -> events(context).publish(SOLD)))
          .isSameAs(database.failure);

      assertThat(output).contains("was not sent, because its commit failed");
      assertThat(events(context).counts().get(Outcome.UNSENT)).isZero();
      assertThat(sent(context)).isZero();
    });
  }

  /** Remembers which packages were looked through. */
  static class Watching extends ClassLoader {
    final List<String> packages = new CopyOnWriteArrayList<>();

    Watching() {
      super(ServicesTest.class.getClassLoader());
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
      packages.add(name);
      return super.getResources(name);
    }
  }

  @Test
  void noStartLooksThroughTheClassesOfTheApplication() {
    var loader = new Watching();
    var here = ServicesTest.class.getPackageName().replace('.', '/') + "/";
    var unheard = published(new SharedEvent("one"));
    new ApplicationContextRunner() // without Boot's Jackson, which looks for mixins there
        .withConfiguration(
            AutoConfigurations.of(
                MemberlistAutoConfiguration.class, MemberlistClusterEventsAutoConfiguration.class))
        .withPropertyValues("memberlist.bind-addr=127.0.0.1", "memberlist.bind-port=0")
        .withClassLoader(loader)
        .withUserConfiguration(Here.class, Typed.class)
        .run(context -> {
          receive(context, unheard);
          assertThat(loader.packages).doesNotContain(here);

          assertThat(context.getBean(ClusterEventTypes.class).all()).contains(SOLD.getClass());
          assertThat(loader.packages).contains(here);
        });
  }
}
