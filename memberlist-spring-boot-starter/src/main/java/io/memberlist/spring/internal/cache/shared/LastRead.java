package io.memberlist.spring.internal.cache.shared;

import org.jspecify.annotations.Nullable;

/**
 * What one thread has last read from one cache, or put into it, which shows whether its next put
 * brings that object back. It has only numbers, so it keeps no key or value alive, and a hit
 * allocates nothing.
 */
@SuppressWarnings("EnumOrdinal")
final class LastRead {

  enum Kind {
    NONE,
    MISS,
    HIT,
    PUT
  }

  /** An ordinal, because storing a reference costs a barrier of the garbage collector. */
  private int kind;

  private int key;
  private int value;
  private long moment;

  /** Notes a call, and the moment before it. */
  void note(Kind kind, Object key, @Nullable Object value, long moment) {
    this.kind = kind.ordinal();
    this.key = key.hashCode();
    this.value = System.identityHashCode(value);
    this.moment = moment;
  }

  boolean was(Kind kind, Object key) {
    return this.kind == kind.ordinal() && this.key == key.hashCode();
  }

  /** Returns the moment before the call if it was with this very object, and otherwise never. */
  long momentOf(Kind kind, Object key, @Nullable Object value) {
    return was(kind, key) && this.value == System.identityHashCode(value)
        ? moment
        : KeyHistory.NEVER;
  }
}
