/**
 * Finds the caller's transaction, blocking or reactive, and holds tasks back until it ends.
 *
 * <p>After the commit, a blocking transaction sends its cache evictions before its cluster events.
 * {@code EvictingCall} delays those events until the transactional method's cache annotations have
 * evicted.
 *
 * <p>In reactive code, {@code SubscriberTransactions} serves {@code ReactiveClusterEventPublisher},
 * and {@code CommitRepeats} repeats evictions. {@code HookedTransactions} is the only class that
 * uses {@code memberlist-spring-boot-reactor}, through {@code ReactorHooks} and {@code
 * TransactionObserver}. The starter's tests cover that module.
 */
@NullMarked
package io.memberlist.spring.internal.transaction;

import org.jspecify.annotations.NullMarked;
