package io.memberlist.simulator.network;

import java.time.Duration;

/**
 * The delay and the faults of a directed link. Probabilities are in [0, 1] and independent.
 *
 * @param minDelayNanos the shortest one-way delay; delays are uniform, so packets may overtake each
 *     other
 * @param maxDelayNanos the longest one-way delay
 * @param loss the probability that a packet is lost; a stream sends it again after a timeout
 * @param duplication the probability that a packet arrives twice
 * @param reordering the probability that a packet is late by up to ten times the longest delay
 * @param corruption the probability that a packet has a bit flipped or is truncated
 * @param replay the probability that a packet arrives again, up to 10 s later
 * @param streamRefusal the probability that a connection is refused
 * @param streamCut the probability that a request or response is truncated
 * @param streamLoss the probability that a connect in this direction times out
 */
public record LinkConditions(
    long minDelayNanos,
    long maxDelayNanos,
    double loss,
    double duplication,
    double reordering,
    double corruption,
    double replay,
    double streamRefusal,
    double streamCut,
    double streamLoss) {

  /** A link with a delay of 0.2 to 0.6 ms and no faults. */
  public static final LinkConditions DEFAULT =
      new LinkConditions(200_000, 600_000, 0, 0, 0, 0, 0, 0, 0, 0);

  /** Checks the ranges. */
  public LinkConditions {
    if (minDelayNanos < 0 || maxDelayNanos < minDelayNanos) {
      throw new IllegalArgumentException(
          "delays from " + minDelayNanos + " to " + maxDelayNanos + " ns make no sense");
    }
    for (double each :
        new double[] {
          loss, duplication, reordering, corruption, replay, streamRefusal, streamCut, streamLoss
        }) {
      if (!(each >= 0 && each <= 1)) {
        throw new IllegalArgumentException(each + " is not a probability");
      }
    }
  }

  /** Returns a copy with the given range of delays. */
  public LinkConditions withDelay(Duration min, Duration max) {
    return new LinkConditions(
        min.toNanos(),
        max.toNanos(),
        loss,
        duplication,
        reordering,
        corruption,
        replay,
        streamRefusal,
        streamCut,
        streamLoss);
  }

  /** Returns a copy with the given {@link #loss()}. */
  public LinkConditions withLoss(double value) {
    return new LinkConditions(
        minDelayNanos,
        maxDelayNanos,
        value,
        duplication,
        reordering,
        corruption,
        replay,
        streamRefusal,
        streamCut,
        streamLoss);
  }

  /** Returns a copy with the given probabilities of duplication, reordering and replay. */
  public LinkConditions withDisorder(double duplicated, double reordered, double replayed) {
    return new LinkConditions(
        minDelayNanos,
        maxDelayNanos,
        loss,
        duplicated,
        reordered,
        corruption,
        replayed,
        streamRefusal,
        streamCut,
        streamLoss);
  }

  /** Returns a copy with the given {@link #corruption()}. */
  public LinkConditions withCorruption(double value) {
    return new LinkConditions(
        minDelayNanos,
        maxDelayNanos,
        loss,
        duplication,
        reordering,
        value,
        replay,
        streamRefusal,
        streamCut,
        streamLoss);
  }

  /** Returns a copy with the given probabilities that a stream is refused or truncated. */
  public LinkConditions withStreams(double refused, double cut) {
    return new LinkConditions(
        minDelayNanos,
        maxDelayNanos,
        loss,
        duplication,
        reordering,
        corruption,
        replay,
        refused,
        cut,
        streamLoss);
  }

  /** Returns a copy with the given {@link #streamLoss()}. */
  public LinkConditions withStreamLoss(double value) {
    return new LinkConditions(
        minDelayNanos,
        maxDelayNanos,
        loss,
        duplication,
        reordering,
        corruption,
        replay,
        streamRefusal,
        streamCut,
        value);
  }
}
