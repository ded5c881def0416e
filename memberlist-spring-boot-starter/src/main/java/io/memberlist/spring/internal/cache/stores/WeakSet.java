package io.memberlist.spring.internal.cache.stores;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A set that does not keep its elements alive. It is listed without a lock, because every received
 * eviction lists the managers and caches. Thread-safe.
 */
public final class WeakSet<T> {

  private final Set<T> elements = Collections.newSetFromMap(new WeakHashMap<>());

  /** Null after a change. */
  private volatile @Nullable List<WeakReference<T>> snapshot;

  public synchronized void add(T element) {
    if (elements.add(element)) {
      snapshot = null;
    }
  }

  public synchronized void remove(T element) {
    elements.remove(element);
    snapshot = null;
  }

  /** Returns a list that the caller may change. */
  public List<T> toList() {
    var references = snapshot;
    var alive = new ArrayList<T>();
    for (var reference : references == null ? takeSnapshot() : references) {
      var element = reference.get();
      if (element != null) {
        alive.add(element);
      }
    }
    return alive;
  }

  private synchronized List<WeakReference<T>> takeSnapshot() {
    var references = elements.stream().map(WeakReference::new).toList();
    snapshot = references;
    return references;
  }
}
