package io.memberlist.spring.internal.transaction;

import static io.memberlist.spring.test.ReactiveDatabase.query;

import io.memberlist.spring.test.ReactiveDatabase;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.reactivestreams.Publisher;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Runs each test with the hooks in Reactor, and notes what is sent. */
abstract class HookedReactor {

  final List<String> sent = new CopyOnWriteArrayList<>();
  final ReactiveDatabase database = new ReactiveDatabase();
  final Transactions transactions = new Transactions();

  @BeforeEach
  void watch() {
    var beans = new DefaultListableBeanFactory();
    beans.registerSingleton("database", database);
    transactions.watch(beans, () -> true);
  }

  @AfterEach
  void close() {
    transactions.close();
  }

  void send(String name) {
    Transactions.afterCommit(() -> sent.add(name), () -> {}, () -> {});
  }

  Mono<Void> sending(String name) {
    return Mono.fromRunnable(() -> send(name));
  }

  Mono<Void> transaction(int propagation, boolean commit, Mono<?> body) {
    return TransactionalOperator.create(database, new DefaultTransactionDefinition(propagation))
        .transactional(body.then(commit ? query() : Mono.error(new ArithmeticException())))
        .onErrorComplete(ArithmeticException.class);
  }

  <T> T seen(T value) {
    send("it");
    return value;
  }

  /** Subscribes on this thread, and so returns when the body has ended or waits. */
  CompletableFuture<Void> start(Boolean commit, Publisher<?> body) {
    if (commit == null) {
      return Flux.from(body).then().toFuture();
    }
    return TransactionalOperator.create(ReactiveDatabase.immediate())
        .execute(
            status -> {
              if (!commit) {
                status.setRollbackOnly();
              }
              return body;
            })
        .then()
        .toFuture();
  }
}
