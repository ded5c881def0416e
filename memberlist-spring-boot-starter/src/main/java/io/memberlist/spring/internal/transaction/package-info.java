/**
 * Finds the caller's transaction, blocking or reactive, and holds tasks back until it ends.
 *
 * <p>{@code Transactions} is the way in for an event, and {@code HeldEvictions} for an eviction.
 * Both ask {@code BlockingTransactions} for the {@code HeldTasks} of the current transaction.
 * {@code ThreadTransactions} is the stack of all that the thread has open.
 *
 * <p>After the commit, a blocking transaction sends its cache evictions before its cluster events.
 * {@code HeldEvictions} has the rules for several transactions. {@code EvictingCall} delays those
 * events until the transactional method's cache annotations have evicted.
 *
 * <p>In reactive code, {@code SubscriberTransactions} serves {@code ReactiveClusterEventPublisher},
 * {@code R2dbcSavepoints} tells it of nested transactions, {@code CommitRepeats} repeats evictions,
 * and {@code EventOrder} keeps events behind them. A plain call cannot find a reactive transaction,
 * so {@code TransactionManagers} refuses it.
 */
@NullMarked
package io.memberlist.spring.internal.transaction;

import org.jspecify.annotations.NullMarked;
