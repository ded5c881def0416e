package io.memberlist.spring.cluster;

import io.memberlist.Internal;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.core.convert.support.DefaultConversionService;

/**
 * An event that makes other members evict a cache entry. The key is sent as a string with a type
 * name from a fixed list; a key of any other type clears the whole cache.
 *
 * @param cache the cache name
 * @param type the key type, null for the whole cache
 * @param key the key as a string, null for the whole cache
 * @hidden
 */
@Internal
@ClusterEvent("memberlist.cache-eviction")
public record CacheEviction(String cache, @Nullable String type, @Nullable String key) {

  private static final int LONGEST_KEY = 1024;
  private static final String NO_ARGUMENTS = "none";

  private static final Map<String, Class<?>> TYPES =
      Map.ofEntries(
          Map.entry("text", String.class),
          Map.entry("char", Character.class),
          Map.entry("boolean", Boolean.class),
          Map.entry("byte", Byte.class),
          Map.entry("short", Short.class),
          Map.entry("int", Integer.class),
          Map.entry("long", Long.class),
          Map.entry("float", Float.class),
          Map.entry("double", Double.class),
          Map.entry("integer", BigInteger.class),
          Map.entry("decimal", BigDecimal.class),
          Map.entry("uuid", UUID.class));

  /** Of everything in a cache. */
  static CacheEviction ofAll(String cache) {
    return new CacheEviction(cache, null, null);
  }

  /** Of one key, or of everything if the key cannot be written. */
  static CacheEviction of(String cache, Object key) {
    if (key.equals(SimpleKey.EMPTY)) {
      return new CacheEviction(cache, NO_ARGUMENTS, "");
    }
    var text = key.toString();
    return TYPES.entrySet().stream()
        .filter(type -> type.getValue() == key.getClass() && text.length() <= LONGEST_KEY)
        .findFirst()
        .map(type -> new CacheEviction(cache, type.getKey(), text))
        .orElse(ofAll(cache));
  }

  /** The key; empty if everything is meant, also if the key cannot be read. */
  Optional<Object> read() {
    if (NO_ARGUMENTS.equals(type)) {
      return Optional.of(SimpleKey.EMPTY);
    }
    var known = type == null ? null : TYPES.get(type);
    try {
      return known == null || key == null
          ? Optional.empty()
          : Optional.ofNullable(DefaultConversionService.getSharedInstance().convert(key, known));
    } catch (RuntimeException e) {
      return Optional.empty();
    }
  }
}
