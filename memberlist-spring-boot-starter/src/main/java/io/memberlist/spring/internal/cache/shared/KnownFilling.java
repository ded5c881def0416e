package io.memberlist.spring.internal.cache.shared;

/**
 * What {@link ReloadDetector} has found out about one cache. The cache <em>reloads</em> if its
 * {@link Filling} on any instance does. This knowledge only grows. Thread-safe.
 */
final class KnownFilling {

  private volatile Filling here = Filling.UNKNOWN;
  private volatile Filling anywhere = Filling.UNKNOWN;

  /** Whether a request's put has answered a miss here, even one of another thread. */
  private volatile boolean missAnswered;

  Filling here() {
    return here;
  }

  Filling anywhere() {
    return anywhere;
  }

  boolean reloads() {
    return anywhere.reloads();
  }

  /** Returns whether a missing entry is loaded again, for which a weaker sign is enough. */
  boolean loadsAgain() {
    return missAnswered || reloads();
  }

  /** Notes how this instance fills the cache, and returns whether that is news. */
  synchronized boolean filledHere(Filling filling) {
    filledElsewhere(filling);
    var before = here;
    here = before.and(filling);
    return here != before;
  }

  synchronized void filledElsewhere(Filling filling) {
    anywhere = anywhere.and(filling);
  }

  /** Notes that a request's put has answered a miss, and returns whether that is the first. */
  boolean missAnswered() {
    boolean first = !missAnswered;
    missAnswered = true;
    return first;
  }
}
