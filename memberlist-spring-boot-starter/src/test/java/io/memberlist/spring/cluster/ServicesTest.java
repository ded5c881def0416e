package io.memberlist.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.cluster.MemberlistClusterEventsAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEventCounts.Outcome;
import io.memberlist.spring.internal.events.EventMessage;
import io.memberlist.spring.internal.events.EventWriter;
import io.memberlist.spring.internal.events.legacy.Envelope;
import io.memberlist.spring.test.ReactiveDatabase;
import io.memberlist.spring.test.SharedEvent;
import jakarta.annotation.PostConstruct;
import java.io.IOException;
import java.net.URL;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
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
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/** What one service publishes, as it goes out of its node, and what another makes of it. */
@ExtendWith(OutputCaptureExtension.class)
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

  /** What a service writes, in the envelope that {@code handle} delivers on the calling thread. */
  private List<byte[]> published(Object event, String... properties) {
    var messages = new ArrayList<byte[]>();
    runner
        .withPropertyValues(properties)
        .run(
            context -> {
              var writer = writer(context);
              writer.write(event, EventMessage.ALL); // the first of a type takes another path
              var bytes = writer.write(event, EventMessage.ALL).encode();
              messages.add(EventMessage.decode(bytes).toEnvelope("a").encode());
            });
    return messages;
  }

  private List<Object> heard(
      List<byte[]> messages, Class<? extends Ears> listener, String... properties) {
    var heard = new ArrayList<Object>();
    runner
        .withPropertyValues(properties)
        .withUserConfiguration(Here.class, listener)
        .run(
            context -> {
              messages.forEach(events(context)::handle);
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

  /** Until a rolling upgrade is over, some instances know only the mapper of their application. */
  @Test
  void instancesOfTheVersionBeforeReadAndWriteAsTheirApplicationDoes() {
    var before =
        JsonMapper.builder().propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE).build();

    var read = Envelope.decode(published(SOLD, SNAKE).get(0));
    assertThat(read.codec()).isEqualTo("json");
    assertThat(before.readValue(read.body(), ArticleSold.class)).isEqualTo(SOLD);

    var body = before.writeValueAsBytes(SOLD);
    var written = new Envelope("1", "old", 0, "article-sold", "json", body, null).encode();
    assertThat(heard(List.of(written), Typed.class, SNAKE)).containsExactly(SOLD);
    assertThat(heard(List.of(written.clone()), Typed.class, SNAKE)).containsExactly(SOLD);
  }

  /** Nodes of released versions read and write the same bytes. */
  @Test
  void anEventTravelsInAMapThatHasOnlyWhatIsThere() {
    var head = "9d4d4c4501" + "86" + "a26964a131" + "a66f726967696ea161" + "a2617402";
    var event = "a46e616d65a16e" + "a5636f646563a46a736f6e" + "a4626f6479c40107";
    var body = new byte[] {7};

    assertThat(new Envelope("1", "a", 2, "n", "json", body, null).encode())
        .asHexString()
        .isEqualToIgnoringCase(head + event);
    assertThat(new Envelope("1", "a", 2, "n", "json", body, new byte[0]).encode())
        .asHexString()
        .isEqualToIgnoringCase(head.replace("0186", "0187") + event + "a6636f6d6d6f6ec400");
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
        .run(
            context -> {
              messages.forEach(events(context)::handle);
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
        .run(
            context -> {
              messages.forEach(events(context)::handle);
              assertThat(heard)
                  .anyMatch(
                      e ->
                          e instanceof PayloadApplicationEvent<?> p && p.getPayload().equals(SOLD));
            });
  }

  @Test
  void aTypeMayLieAnywhere() {
    var event = new SharedEvent("both know it");

    assertThat(heard(published(event), Elsewhere.class)).containsExactly(event);
  }

  @Test
  void whatNobodyHearsOrCanReadIsSaidOnceATypeWithARemedy(CapturedOutput output) {
    var unreadable = new Envelope("1", "go", 0, "article-sold", "cbor", new byte[] {1}, null);
    var another = new Envelope("2", "go", 0, "article-sold", "cbor", new byte[] {2}, null);
    var unheard = new ArrayList<>(published(new SharedEvent("one")));
    unheard.addAll(published(new SharedEvent("two")));

    heard(unheard, Typed.class);
    heard(List.of(unreadable.encode(), another.encode()), Typed.class);

    assertThat(output.toString().lines().filter(line -> line.contains("'shared-event' from")))
        .singleElement()
        .asString()
        .contains("Ignoring", "@ClusterEvent(\"shared-event\")", "@EventListener");
    assertThat(output.toString().lines().filter(line -> line.contains("'article-sold' from go")))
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
    runner.run(
        context -> {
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
    public Mono<Void> sell(Mono<Void> outcome) {
      publisher.publish(SOLD);
      return ReactiveDatabase.query().doOnSuccess(nothing -> publisher.publish(SOLD)).then(outcome);
    }
  }

  @Test
  void aReactiveTransactionSendsOnlyIfItCommits() {
    runner
        .withBean(ReactiveDatabase.class)
        .withUserConfiguration(Sales.class)
        .run(
            context -> {
              var sales = context.getBean(Sales.class);
              sales.sell(Mono.error(new ArithmeticException())).onErrorComplete().block();
              assertThat(sent(context)).isZero();
              sales.sell(Mono.empty()).block();
              assertThat(sent(context)).isEqualTo(2);
            });
  }

  interface Sale {
    Mono<?> get();
  }

  static class ByConstructor implements Sale {
    private final Mono<?> sale;

    ByConstructor(ClusterEventPublisher publisher) {
      sale = Mono.just(SOLD).publishOn(Schedulers.single()).map(publisher::publish);
    }

    @Override
    public Mono<?> get() {
      return sale;
    }
  }

  static class ByField implements Sale {
    @Autowired ClusterEventPublisher publisher;
    private Sale sale;

    @PostConstruct
    void build() {
      sale = new ByConstructor(publisher);
    }

    @Override
    public Mono<?> get() {
      return sale.get();
    }
  }

  static class ByMethod {
    @Bean
    Sale sale(Memberlist createdFirst, ClusterEventPublisher publisher) {
      return new ByConstructor(publisher);
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {ByConstructor.class, ByField.class, ByMethod.class})
  void aPipelineThatIsBuiltAtTheStartSendsOnlyIfItCommits(Class<?> user) {
    var database = new ReactiveDatabase();
    var transaction = TransactionalOperator.create(database);
    runner
        .withBean(ReactiveDatabase.class, () -> database)
        .withUserConfiguration(user)
        .run(
            context -> {
              var sale = context.getBean(Sale.class).get();
              var body = Mono.just(1).hide().flatMap(one -> sale);
              var failing = body.then(Mono.error(new ArithmeticException()));
              transaction.transactional(failing).onErrorComplete().block();
              assertThat(sent(context)).isZero();
              transaction.transactional(body).block();
              assertThat(sent(context)).isOne();
            });
  }

  /** Otherwise every reactive application would pay for the hooks in Reactor. */
  @Test
  void noBeanOfTheStarterCountsAsAUserOfThePublisher() {
    runner.run(
        context -> assertThat(PublisherUsers.areDeclaredIn(context.getBeanFactory())).isFalse());
  }

  @Test
  void othersAreToldAfterTheCommitOrNotAtAll(CapturedOutput output) {
    var transaction = new TransactionTemplate(new NoDatabase());
    runner.run(
        context -> {
          transaction.executeWithoutResult(
              status -> {
                events(context).publish(SOLD);
                assertThat(sent(context)).isZero();
              });
          assertThat(sent(context)).isOne();
        });
    runner.run(
        context -> {
          transaction.executeWithoutResult(
              status -> {
                events(context).publish(SOLD);
                status.setRollbackOnly();
              });
          transaction.executeWithoutResult(
              status -> {
                events(context).publish(SOLD);
                TransactionSynchronizationManager.getSynchronizations()
                    .forEach(
                        each -> each.afterCompletion(TransactionSynchronization.STATUS_UNKNOWN));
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
    runner.run(
        context -> {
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
        .run(
            context -> {
              unheard.forEach(events(context)::handle);
              assertThat(loader.packages).doesNotContain(here);

              assertThat(context.getBean(ClusterEventTypes.class).all()).contains(SOLD.getClass());
              assertThat(loader.packages).contains(here);
            });
  }
}
