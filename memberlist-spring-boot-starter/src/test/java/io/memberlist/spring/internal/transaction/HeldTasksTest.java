package io.memberlist.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.transaction.support.TransactionSynchronization.STATUS_COMMITTED;

import io.memberlist.spring.internal.transaction.HeldTasks.Kind;
import io.memberlist.spring.internal.transaction.HeldTasks.Task;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

/** What a transaction holds back until it ends. */
class HeldTasksTest {

  @Test
  void aRollbackToASavepointKeepsCacheEvictionsAndWhatAnotherTransactionHasCommitted() {
    var sent = new ArrayList<Kind>();
    var tasks = new HeldTasks();
    var savepoint = new Object();
    tasks.savepoint(savepoint);
    for (var kind : Kind.values()) {
      tasks.add(new Task(() -> sent.add(kind), () -> {}, () -> {}, kind));
    }

    tasks.rollBackTo(savepoint);
    tasks.complete(STATUS_COMMITTED);

    assertThat(sent).containsExactly(Kind.DEFERRED_EVICTION, Kind.APPLIED_EVICTION, Kind.FOREIGN);
  }
}
