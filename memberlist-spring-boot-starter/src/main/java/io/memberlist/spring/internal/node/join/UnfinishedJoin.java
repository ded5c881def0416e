package io.memberlist.spring.internal.node.join;

import io.memberlist.Memberlist;
import io.memberlist.spring.internal.status.FeatureStatus;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Lets an application that stops before it has joined, such as a short job, finish its join. A seed
 * may already have accepted the node, and would declare it failed unless it leaves. Also, published
 * events can be delivered only after the join.
 */
public final class UnfinishedJoin {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  /**
   * The longest wait for the join if the leave timeout is zero, which {@link Memberlist#leave}
   * treats as 60 s.
   */
  private static final Duration LONGEST = Duration.ofSeconds(60);

  private static final Duration LEAST_FOR_LEAVING = Duration.ofSeconds(1);

  /**
   * The longest wait for the join if no cluster events have been published. It limits how long an
   * unresponsive seed delays shutdown.
   */
  private static final Duration WITHOUT_EVENTS = Duration.ofSeconds(2);

  private UnfinishedJoin() {}

  /**
   * Waits for the first attempt to join, and reports the events that are lost if it fails.
   *
   * @param timeout the configured leave timeout
   * @param failFast whether startup has waited for the join already
   * @return the time that is left for leaving
   */
  public static Duration await(
      JoinTask join,
      JoinBoard board,
      Memberlist node,
      @Nullable BeanFactory beans,
      Duration timeout,
      boolean failFast) {
    List<FeatureStatus> features =
        !board.status().joined() && beans instanceof ConfigurableListableBeanFactory all
            ? FeatureStatus.ofAll(all)
            : List.of();
    long published = features.stream().mapToLong(FeatureStatus::published).sum();
    if (published == 0) {
      join.attemptEndsWithin(WITHOUT_EVENTS);
      return timeout;
    }
    var limit = timeout.isZero() ? LONGEST : timeout;
    long start = System.nanoTime();
    join.attemptEndsWithin(limit);
    if (!board.isSettled() && node.numMembers() <= 1) {
      features.forEach(FeatureStatus::neverJoined);
      log.warn(
          "This instance stops without having joined the cluster, so its {} cluster events and"
              + " evictions have reached no other.{}",
          published,
          failFast ? "" : " With memberlist.join.fail-fast=true, it joins before it starts.");
    }
    var left = limit.minusNanos(System.nanoTime() - start);
    return left.compareTo(LEAST_FOR_LEAVING) < 0 ? LEAST_FOR_LEAVING : left;
  }
}
