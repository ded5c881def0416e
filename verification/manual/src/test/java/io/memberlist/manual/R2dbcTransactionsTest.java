package io.memberlist.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NESTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NOT_SUPPORTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;

import io.memberlist.spring.internal.transaction.Transactions;
import io.r2dbc.h2.CloseableConnectionFactory;
import io.r2dbc.h2.H2ConnectionFactory;
import io.reactivex.rxjava3.core.Flowable;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import kotlin.Unit;
import kotlin.coroutines.Continuation;
import kotlin.coroutines.CoroutineContext;
import kotlin.coroutines.EmptyCoroutineContext;
import kotlinx.coroutines.BuildersKt;
import kotlinx.coroutines.CoroutineStart;
import kotlinx.coroutines.Dispatchers;
import kotlinx.coroutines.GlobalScope;
import kotlinx.coroutines.reactor.FluxKt;
import kotlinx.coroutines.reactor.MonoKt;
import kotlinx.coroutines.reactor.ReactorFlowKt;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.reactive.TransactionalOperatorExtensionsKt;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

/** The section on transactions, with a real reactive driver and a manager that is no bean. */
class R2dbcTransactionsTest {

  private final List<String> sent = new CopyOnWriteArrayList<>();
  private final CloseableConnectionFactory database =
      H2ConnectionFactory.inMemory(UUID.randomUUID().toString());
  private final DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
  private final Manager manager = new Manager();
  private final Transactions transactions = new Transactions();
  private final DatabaseClient client = DatabaseClient.create(database);

  @BeforeEach
  void watch() {
    transactions.watch(beans, () -> true);
    client.sql("create table changes (name varchar)").then().block();
  }

  @AfterEach
  void close() {
    transactions.close();
    database.close().block();
  }

  private void send(String name) {
    Transactions.afterCommit(() -> sent.add(name), () -> sent.add("doubt about " + name), () -> {});
  }

  private Mono<Void> change(String name) {
    return client
        .sql("insert into changes values (:name)")
        .bind("name", name)
        .then()
        .doOnSuccess(nothing -> send(name));
  }

  private Mono<Void> eviction() {
    return Mono.fromRunnable(() -> Transactions.evictUnlessRolledBack(() -> sent.add("eviction")));
  }

  private Mono<Void> transaction(int propagation, boolean commit, Mono<?> body) {
    return TransactionalOperator.create(manager, new DefaultTransactionDefinition(propagation))
        .transactional(
            body.then(commit ? Mono.<Void>empty() : Mono.error(new ArithmeticException())))
        .onErrorComplete(ArithmeticException.class);
  }

  private void assertSentAndStored(String... names) {
    var stored = client.sql("select name from changes").map(row -> row.get(0, String.class)).all();
    assertThat(stored.collectList().block()).containsExactlyInAnyOrder(names);
    assertThat(sent).containsExactly(names);
  }

  @Test
  void everyPropagationFollowsTheDatabase() {
    var body =
        transaction(PROPAGATION_NESTED, false, change("undone first"))
            .then(change("outer"))
            .then(transaction(PROPAGATION_REQUIRES_NEW, true, change("own")))
            .then(transaction(PROPAGATION_REQUIRES_NEW, false, change("failed")))
            .then(transaction(PROPAGATION_NESTED, false, change("undone")))
            .then(transaction(PROPAGATION_NESTED, true, change("nested")))
            .then(transaction(PROPAGATION_NOT_SUPPORTED, true, change("beside")));

    transaction(PROPAGATION_REQUIRED, false, body).block();
    transaction(PROPAGATION_REQUIRED, true, body).block();

    assertSentAndStored("own", "beside", "own", "beside", "outer", "nested");
  }

  private static Mono<Void> afterCommit(Mono<Void> callback) {
    var synchronization =
        new TransactionSynchronization() {
          @Override
          public Mono<Void> afterCommit() {
            return callback;
          }
        };
    return TransactionSynchronizationManager.forCurrentTransaction()
        .doOnNext(current -> current.registerSynchronization(synchronization))
        .then();
  }

  @Test
  void aCallbackThatFailsAfterTheCommitLosesNothing() {
    var failing = afterCommit(Mono.error(new IllegalStateException()));
    var body = failing.then(change("event")).then(eviction());

    assertThatThrownBy(transaction(PROPAGATION_REQUIRED, true, body)::block)
        .isInstanceOf(IllegalStateException.class);

    assertThat(sent).containsExactly("event", "eviction");
  }

  @Test
  void aTransactionThatJoinsACommittedOneIsNeverCommitted() {
    var joining = afterCommit(transaction(PROPAGATION_REQUIRED, true, change("joined")));

    transaction(PROPAGATION_REQUIRED, true, change("first").then(joining)).block();

    assertThat(sent).containsExactly("first", "doubt about joined");
  }

  @Test
  void whatACallbackPublishesAfterTheCommitKeepsItsOrder() {
    var own = afterCommit(transaction(PROPAGATION_REQUIRES_NEW, true, change("its own")));
    var callback =
        Mono.fromRunnable(() -> send("direct"))
            .then(transaction(PROPAGATION_REQUIRES_NEW, true, change("own").then(own)))
            .then(transaction(PROPAGATION_REQUIRES_NEW, false, change("undone")))
            .then(transaction(PROPAGATION_NOT_SUPPORTED, true, change("beside")))
            .doOnSuccess(nothing -> send("last"));
    var body = afterCommit(callback).then(change("first"));

    transaction(PROPAGATION_REQUIRED, true, body).then(change("outside")).block();

    assertThat(sent)
        .containsExactly("first", "direct", "own", "its own", "beside", "last", "outside");
  }

  /** RxJava drops Reactor's context, so Spring's transaction does not reach its statements. */
  @Test
  void whatRxJavaStoresDespiteARollbackIsSent() {
    var body =
        change("undone")
            .thenMany(Flowable.fromPublisher(change("at once")))
            .thenMany(Flowable.timer(1, TimeUnit.MILLISECONDS).concatMap(tick -> change("later")))
            .then();

    transaction(PROPAGATION_REQUIRED, false, body).block();

    assertSentAndStored("at once", "later");
  }

  @Test
  void noChangeOfThreadLeavesTheTransaction() {
    var moment = Duration.ofMillis(1);
    var body =
        Mono.delay(moment)
            .doOnNext(tick -> send("delay"))
            .delayElement(moment)
            .map(tick -> tick + 1)
            .doOnNext(tick -> send("delayElement"))
            .then(Mono.fromFuture(() -> CompletableFuture.supplyAsync(() -> 1)))
            .doOnNext(one -> send("future"))
            .publishOn(Schedulers.boundedElastic())
            .doOnNext(one -> send("publishOn"))
            .then(Mono.never().timeout(moment).doOnError(late -> send("timeout")).onErrorComplete())
            .thenMany(
                Flux.merge(Flux.range(0, 2), Flux.range(2, 2))
                    .filter(row -> row == 3)
                    .doOnNext(row -> send("on request"))
                    .subscribeOn(Schedulers.single())
                    .publishOn(Schedulers.parallel(), 1))
            .then();

    transaction(PROPAGATION_REQUIRED, false, body).block();
    assertThat(sent).isEmpty();
    transaction(PROPAGATION_REQUIRED, true, body).block();

    assertThat(sent)
        .containsExactly("delay", "delayElement", "future", "publishOn", "timeout", "on request");
  }

  @Test
  void aCancelledTransactionSendsNothing() {
    var body = change("cancelled").then(eviction()).then(Mono.never());

    transaction(PROPAGATION_REQUIRED, true, body).subscribe().dispose();

    assertSentAndStored();
  }

  @Test
  void aCommitWithoutAnAnswerSendsOnlyEvictions() {
    manager.answer = Mono.error(new DataAccessResourceFailureException("connection lost"));
    var change = transaction(PROPAGATION_REQUIRED, true, change("event").then(eviction()));

    assertThatThrownBy(change::block).hasStackTraceContaining("connection lost");

    assertThat(sent).containsExactly("eviction");
  }

  @Test
  void aCommitThatTimesOutLeavesDoubt() {
    manager.answer = Mono.error(new TimeoutException());
    var change = transaction(PROPAGATION_REQUIRED, true, change("event").then(eviction()));

    assertThatThrownBy(change::block).hasRootCauseInstanceOf(TimeoutException.class);

    assertThat(sent).containsExactly("doubt about event", "eviction");
  }

  @Test
  void aTimeOutThatTheDriverHandlesLeavesNoDoubt() {
    manager.answer =
        Mono.error(new TimeoutException())
            .onErrorResume(late -> Mono.delay(Duration.ofMillis(1)))
            .then();

    transaction(PROPAGATION_REQUIRED, true, change("event")).block();

    assertSentAndStored("event");
  }

  /** With a driver that answers at once, the transaction has ended before these callbacks run. */
  @Test
  void aCallbackAfterTheLastSignalSharesTheOutcome() {
    var query = client.sql("select 1").then();
    var body =
        query
            .doFinally(signal -> send("finally"))
            .then(query.doAfterTerminate(() -> send("terminated")))
            .then(Mono.using(() -> 1, one -> query, one -> send("cleaned up"), false));
    var failing = Mono.error(new ArithmeticException()).doFinally(signal -> send("failed"));

    transaction(PROPAGATION_REQUIRED, false, body).block();
    transaction(PROPAGATION_REQUIRED, true, failing).block();
    assertThat(sent).isEmpty();
    transaction(PROPAGATION_REQUIRED, true, body).block();

    assertThat(sent).containsExactlyInAnyOrder("finally", "terminated", "cleaned up");
  }

  @Test
  void whatFollowsARollbackIsOutsideIt() {
    var failing = change("undone").then(Mono.error(new ArithmeticException()));
    var own =
        TransactionalOperator.create(
                manager, new DefaultTransactionDefinition(PROPAGATION_REQUIRES_NEW))
            .transactional(failing)
            .doOnError(failure -> send("noticed"))
            .onErrorComplete();

    own.block();
    transaction(PROPAGATION_REQUIRED, true, own.then(change("outer"))).block();

    assertThat(sent).containsExactly("noticed", "noticed", "outer");
  }

  @Test
  void aCoroutineStaysInItsTransactionOnAnotherThread() {
    var proxy = new ProxyFactory((Runnable) () -> {});
    proxy.addAdvice(new TransactionInterceptor());
    var advisors = ((Advised) beans.initializeBean(proxy.getProxy(), "service")).getAdvisors();
    var last = (MethodInterceptor) advisors[advisors.length - 1].getAdvice();
    var body = Mono.defer(() -> new SuspendingCall().through(last));

    transaction(PROPAGATION_REQUIRED, false, body).block();
    assertThat(sent).isEmpty();
    transaction(PROPAGATION_REQUIRED, true, body).block();

    assertThat(sent).containsExactly("resumed");
  }

  /** Spring Boot calls this hook for {@code spring.reactor.context-propagation=auto}. */
  @Test
  void automaticContextPropagationChangesNothing() {
    Hooks.enableAutomaticContextPropagation();
    try {
      everyPropagationFollowsTheDatabase();
      sent.clear();
      everyBuilderOfKotlinStaysInItsTransaction();
      sent.clear();
      var sink = Sinks.many().replay().<String>all();
      var body = sink.asFlux().doOnNext(this::send).then();
      var undone = transaction(PROPAGATION_REQUIRED, false, body).toFuture();
      var kept = transaction(PROPAGATION_REQUIRED, true, body).toFuture();

      sink.tryEmitNext("reply");
      sink.tryEmitComplete();
      CompletableFuture.allOf(undone, kept).join();

      assertThat(sent).containsExactly("reply");
    } finally {
      Hooks.disableAutomaticContextPropagation();
    }
  }

  /** The body of a suspending function that publishes in {@code withContext(Dispatchers.IO)}. */
  private Object publishOnAnotherThread(String name, Continuation<? super Unit> rest) {
    return BuildersKt.withContext(
        Dispatchers.getIO(),
        (scope, inner) -> {
          send(name);
          return Unit.INSTANCE;
        },
        rest);
  }

  @Test
  void everyBuilderOfKotlinStaysInItsTransaction() {
    var unconfined = Dispatchers.getUnconfined();
    Function<String, Flux<Object>> flow =
        name ->
            ReactorFlowKt.asFlux(
                (collector, rest) -> publishOnAnotherThread(name, rest), unconfined);
    var body =
        Flux.concat(
                MonoKt.<Unit>mono(
                    unconfined, (scope, rest) -> publishOnAnotherThread("mono", rest)),
                FluxKt.flux(unconfined, (scope, rest) -> publishOnAnotherThread("flux", rest)),
                flow.apply("flow"),
                flow.apply("mapped flow").map(value -> value),
                Flux.defer(() -> flow.apply("deferred flow")),
                flow.apply("on a worker").subscribeOn(Schedulers.single()),
                flow.apply("retried").retry(1),
                flow.apply("marked").checkpoint(),
                flow.apply("marked and mapped").checkpoint().map(value -> value),
                flow.apply("marked and retried").checkpoint().retry(1),
                Flux.defer(() -> flow.apply("marked and deferred").checkpoint()),
                flow.apply("delayed").delaySubscription(Duration.ofMillis(1)))
            .then();

    transaction(PROPAGATION_REQUIRED, false, body).block();
    assertThat(sent).isEmpty();
    transaction(PROPAGATION_REQUIRED, true, body).block();

    assertThat(sent)
        .containsExactly(
            "mono",
            "flux",
            "flow",
            "mapped flow",
            "deferred flow",
            "on a worker",
            "retried",
            "marked",
            "marked and mapped",
            "marked and retried",
            "marked and deferred",
            "delayed");
  }

  @Test
  void executeAndAwaitSendsOnlyAfterACommit() throws InterruptedException {
    for (var name : List.of("undone", "kept")) {
      BuildersKt.<Unit>runBlocking(
          EmptyCoroutineContext.INSTANCE,
          (scope, caller) ->
              TransactionalOperatorExtensionsKt.<Unit>executeAndAwait(
                  TransactionalOperator.create(manager),
                  (status, rest) -> {
                    if (name.equals("undone")) {
                      status.setRollbackOnly();
                    }
                    return publishOnAnotherThread(name, rest);
                  },
                  caller));
    }

    assertThat(sent).containsExactly("kept");
  }

  /** The coroutine runs in the loop of {@code runBlocking}, with no operator on the stack. */
  @Test
  @Tag("boot")
  void aCoroutineWithinABlockingTransactionFollowsItsOwn() {
    var blocking = new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"));

    new TransactionTemplate(blocking)
        .executeWithoutResult(
            status -> {
              publishInACoroutine("undone", false);
              publishInACoroutine("kept", true);
            });

    assertThat(sent).containsExactly("kept");
  }

  private void publishInACoroutine(String name, boolean commit) {
    try {
      BuildersKt.<Unit>runBlocking(
          EmptyCoroutineContext.INSTANCE,
          (scope, caller) ->
              TransactionalOperatorExtensionsKt.<Unit>executeAndAwait(
                  TransactionalOperator.create(manager),
                  (status, rest) -> {
                    if (!commit) {
                      status.setRollbackOnly();
                    }
                    send(name);
                    return Unit.INSTANCE;
                  },
                  caller));
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Java cannot declare a suspending function. This does what Spring does to call one: it starts a
   * coroutine in the context of the last argument.
   */
  private final class SuspendingCall implements MethodInvocation, Continuation<Object> {
    private final Object[] arguments = {this};

    Mono<?> through(MethodInterceptor advice) {
      try {
        return (Mono<?>) advice.invoke(this);
      } catch (Throwable e) {
        return Mono.error(e);
      }
    }

    public Mono<?> save(Continuation<?> caller) {
      var done = new CompletableFuture<>();
      BuildersKt.launch(
          GlobalScope.INSTANCE,
          caller.getContext().plus(Dispatchers.getDefault()),
          CoroutineStart.DEFAULT,
          (scope, rest) -> {
            send("resumed");
            return done.complete(null);
          });
      return Mono.fromFuture(done);
    }

    @Override
    public Object proceed() {
      return save((Continuation<?>) arguments[0]);
    }

    @Override
    public Method getMethod() {
      return ClassUtils.getMethod(getClass(), "save", Continuation.class);
    }

    @Override
    public Object[] getArguments() {
      return arguments;
    }

    @Override
    public Object getThis() {
      return this;
    }

    @Override
    public Method getStaticPart() {
      return getMethod();
    }

    @Override
    public CoroutineContext getContext() {
      return EmptyCoroutineContext.INSTANCE;
    }

    @Override
    public void resumeWith(Object result) {}
  }

  private final class Manager extends R2dbcTransactionManager {
    private static final long serialVersionUID = 1L;

    Mono<Void> answer = Mono.empty();

    Manager() {
      super(database);
    }

    @Override
    protected Mono<Void> doCommit(
        TransactionSynchronizationManager bound, GenericReactiveTransaction status) {
      return super.doCommit(bound, status).then(answer);
    }
  }
}
