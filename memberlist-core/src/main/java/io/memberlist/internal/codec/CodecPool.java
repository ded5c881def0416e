package io.memberlist.internal.codec;

import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lends encoders or decoders, which reuse their buffers, to one thread at a time. It never waits:
 * if all are in use, it creates another one.
 */
public final class CodecPool<T> {

  private final AtomicReferenceArray<@Nullable T> idle = new AtomicReferenceArray<>(8);
  private final Supplier<T> factory;

  public CodecPool(Supplier<T> factory) {
    this.factory = factory;
  }

  /** Returns a codec that no other thread uses. */
  public T borrow() {
    for (int i = 0; i < idle.length(); i++) {
      var codec = idle.getAndSet(i, null);
      if (codec != null) {
        return codec;
      }
    }
    return factory.get();
  }

  /** Returns a codec to the pool. A race for a slot drops one codec, which only costs a new one. */
  public void release(T codec) {
    for (int i = 0; i < idle.length(); i++) {
      if (idle.get(i) == null) {
        idle.setRelease(i, codec);
        return;
      }
    }
  }
}
