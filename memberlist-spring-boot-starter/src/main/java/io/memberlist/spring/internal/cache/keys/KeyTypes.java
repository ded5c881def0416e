package io.memberlist.spring.internal.cache.keys;

import io.memberlist.spring.internal.cache.keys.KeyCodec.UnknownTypeException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** The enums and records that the local keys of one cache contain, by the hashes of their names. */
final class KeyTypes {

  private final Map<Class<?>, Hashes> learnt = new ConcurrentHashMap<>();
  private final Map<String, CopyOnWriteArrayList<Class<?>>> types = new ConcurrentHashMap<>();

  /**
   * How a message names a type.
   *
   * @param simple of the name without its package, so that keys still match if a new version of the
   *     application moves the class
   * @param full of the whole name, which breaks ties
   */
  record Hashes(String simple, String full) {

    static Hashes of(Class<?> type) {
      var name = type.getName();
      return new Hashes(
          Integer.toHexString(name.substring(name.lastIndexOf('.') + 1).hashCode()),
          Integer.toHexString(name.hashCode()));
    }
  }

  /** Remembers a type, and returns its hashes. */
  Hashes add(Class<?> type) {
    var hashes = learnt.get(type);
    if (hashes == null) {
      hashes = Hashes.of(type);
      types.computeIfAbsent(hashes.simple, _ -> new CopyOnWriteArrayList<>()).addIfAbsent(type);
      learnt.put(type, hashes);
    }
    return hashes;
  }

  Class<?> find(String hash, String fullHash) {
    var known = types.get(hash);
    if (known == null || known.isEmpty()) {
      throw new UnknownTypeException();
    }
    if (known.size() == 1) {
      return known.getFirst();
    }
    var exact = known.stream().filter(type -> Hashes.of(type).full.equals(fullHash)).toList();
    if (exact.size() != 1) {
      throw new IllegalArgumentException("keys of one cache have the same class name: " + known);
    }
    return exact.getFirst();
  }
}
