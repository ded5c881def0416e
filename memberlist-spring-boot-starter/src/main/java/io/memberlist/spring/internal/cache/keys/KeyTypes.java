package io.memberlist.spring.internal.cache.keys;

import io.memberlist.spring.internal.cache.keys.KeyCodec.UnknownTypeException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The enums and records that the local keys of one cache contain, by the hashes of their names. */
final class KeyTypes {

  private final Set<Class<?>> learnt = ConcurrentHashMap.newKeySet();
  private final Map<String, Set<Class<?>>> types = new ConcurrentHashMap<>();

  void add(Class<?> type) {
    if (!learnt.contains(type)) {
      types.computeIfAbsent(hash(type), hash -> ConcurrentHashMap.newKeySet()).add(type);
      learnt.add(type);
    }
  }

  Class<?> find(String hash, String fullHash) {
    var known = List.copyOf(types.getOrDefault(hash, Set.of()));
    if (known.isEmpty()) {
      throw new UnknownTypeException();
    }
    if (known.size() == 1) {
      return known.getFirst();
    }
    var exact = known.stream().filter(type -> fullHash(type).equals(fullHash)).toList();
    if (exact.size() != 1) {
      throw new IllegalArgumentException("keys of one cache have the same class name: " + known);
    }
    return exact.getFirst();
  }

  static String fullHash(Class<?> type) {
    return Integer.toHexString(type.getName().hashCode());
  }

  /**
   * Hashes the class name without its package, so that keys still match if a new application
   * version moves the class.
   */
  static String hash(Class<?> type) {
    var name = type.getName();
    return Integer.toHexString(name.substring(name.lastIndexOf('.') + 1).hashCode());
  }
}
