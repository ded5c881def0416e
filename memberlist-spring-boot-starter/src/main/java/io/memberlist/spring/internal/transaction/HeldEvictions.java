package io.memberlist.spring.internal.transaction;

import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.spring.internal.transaction.HeldTasks.Kind;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides when an eviction is sent. Sent before its change is committed, it lets the other
 * instances load the old value again, and nobody can tell which of the thread's transactions has
 * made the change. So it is sent:
 *
 * <ol>
 *   <li>when the innermost transaction ends, or at once if there is none;
 *   <li>again when the outermost one ends, if that is another, or else at the end of a scope that
 *       has synchronization but no transaction, as with {@code SUPPORTS};
 *   <li>also at once if the event of a committed transaction waits for it.
 * </ol>
 *
 * <p>Works without spring-tx.
 */
public final class HeldEvictions {

  /** Sends an eviction, and holds it for the enclosing tasks, if any. */
  private record Sender(Consumer<Eviction> others, @Nullable HeldTasks enclosing)
      implements Consumer<Eviction> {

    @Override
    public void accept(Eviction eviction) {
      others.accept(eviction);
      if (enclosing != null) {
        enclosing.add(eviction, Kind.APPLIED_EVICTION, others);
      }
    }
  }

  private final Consumer<Eviction> others;

  public HeldEvictions(Consumer<Eviction> others) {
    this.others = others;
  }

  /**
   * Sends an eviction at the right moments.
   *
   * @param deferred whether this instance's own cache changes only at the commit, so that a
   *     rollback cancels the eviction
   */
  public void send(Eviction eviction, boolean deferred) {
    if (!Transactions.PRESENT) {
      others.accept(eviction);
      return;
    }
    var innermost = BlockingTransactions.current();
    var sender = new Sender(others, BlockingTransactions.around(innermost));
    if (innermost == null) {
      sender.accept(eviction);
      return;
    }
    if (EvictingCall.holdsEvents() && !innermost.hasEnded()) {
      others.accept(eviction);
    }
    innermost.add(eviction, deferred ? Kind.DEFERRED_EVICTION : Kind.APPLIED_EVICTION, sender);
  }
}
