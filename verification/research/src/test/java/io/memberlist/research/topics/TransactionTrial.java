package io.memberlist.research.topics;

import java.util.concurrent.TimeUnit;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.ThrowingConsumer;

/**
 * A process that measures events with and without a transaction around each, whose manager does no
 * work. Batches of the two take turns, so that a change of the machine's speed affects both. The
 * arguments are the seconds of a round, and the rounds of the warm-up.
 */
final class TransactionTrial {

  private static final int BATCH = 50_000;
  private static final int ROUNDS = 15;

  private final Subscribers subscribers = new Subscribers();
  private final Topic plain;
  private final Topic transactional;
  private long published;

  private TransactionTrial() throws Exception {
    plain = Contender.EVENTS.start(3, subscribers);
    var transactions = new TransactionTemplate(new NoDatabase());
    transactional =
        number ->
            transactions.executeWithoutResult(ThrowingConsumer.of(_ -> plain.publish(number)));
  }

  public static void main(String[] args) {
    TrialProcess.run(() ->
        new TransactionTrial()
            .measure((long) (Double.parseDouble(args[0]) * 1e9), Integer.parseInt(args[1])));
  }

  private void measure(long roundNanos, int warmUpRounds) throws Exception {
    for (long start = System.nanoTime(); System.nanoTime() - start < warmUpRounds * roundNanos; ) {
      long nanos = publishBatch(plain) + publishBatch(transactional);
      TimeUnit.NANOSECONDS.sleep(nanos / 2); // A flood that fills all cores starves the compilers.
    }
    long events = 0;
    long without = 0;
    long with = 0;
    for (; without + with < ROUNDS * roundNanos; events += BATCH) {
      without += publishBatch(plain);
      with += publishBatch(transactional);
    }
    TrialProcess.result("without", events * 1e9 / without);
    TrialProcess.result("with", events * 1e9 / with);
  }

  private long publishBatch(Topic topic) throws Exception {
    long start = System.nanoTime();
    for (int i = 0; i < BATCH; i++) {
      topic.publish(published++);
    }
    subscribers.awaitReceived(published);
    return System.nanoTime() - start;
  }

  @SuppressWarnings("serial")
  private static final class NoDatabase extends AbstractPlatformTransactionManager {
    @Override
    protected Object doGetTransaction() {
      return this;
    }

    @Override
    protected void doBegin(Object transaction, TransactionDefinition definition) {}

    @Override
    protected void doCommit(DefaultTransactionStatus status) {}

    @Override
    protected void doRollback(DefaultTransactionStatus status) {}
  }
}
