package io.memberlist.spring.internal.cache.keys;

import io.memberlist.cluster.internal.eviction.KeyText;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.util.ReflectionUtils;

/**
 * Encodes and decodes the keys of one cache.
 *
 * <p>An enum or record is identified by a hash of its class name without the package. A hash of the
 * full name breaks ties. The receiver looks the hash up among the classes {@linkplain #learn
 * learnt} from local keys, so a peer can neither name a class to load nor instantiate any other
 * record.
 *
 * <p>A native image throws an {@code Error} for a record that is not registered for reflection.
 * Such a key is treated like any other that cannot be encoded.
 */
public final class KeyCodec {

  /**
   * Thrown if a received key contains an enum or record that has not been seen in local keys, or an
   * unknown enum constant.
   */
  public static final class UnknownTypeException extends RuntimeException {
    private static final long serialVersionUID = 1;

    UnknownTypeException() {
      super(null, null, false, false);
    }
  }

  /**
   * The maximum number of characters in an encoded key. Even at three bytes each, they fit the
   * 65,535 bytes that {@code writeUTF} allows.
   */
  public static final int LONGEST_TEXT = 16 * 1024;

  private static final int DEEPEST = 16;

  private static final Map<String, Class<?>> PRIMITIVE_ARRAYS =
      Map.of(
          "boolean[]", boolean.class,
          "byte[]", byte.class,
          "char[]", char.class,
          "short[]", short.class,
          "int[]", int.class,
          "long[]", long.class,
          "float[]", float.class,
          "double[]", double.class);

  /** The field with a {@code SimpleKey}'s arguments, which has no accessor. */
  private static final Field ARGUMENTS = field(SimpleKey.class, "params");

  /** A record's fields and its canonical constructor. */
  private record Components(List<Field> fields, Constructor<?> constructor) {}

  private static final ClassValue<Components> COMPONENTS =
      new ClassValue<>() {
        @Override
        protected Components computeValue(Class<?> type) {
          var fields =
              Arrays.stream(type.getRecordComponents())
                  .map(component -> field(type, component.getName()))
                  .toList();
          var parameters = fields.stream().map(Field::getType).toArray(Class<?>[]::new);
          try {
            return new Components(fields, ReflectionUtils.accessibleConstructor(type, parameters));
          } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(e);
          }
        }
      };

  private final KeyTypes types = new KeyTypes();

  /** Encodes a key, or returns null if it is too long or would not decode to an equal key. */
  public @Nullable KeyText write(Object key) {
    try {
      var text = write(key, 0);
      return text.text().length() <= LONGEST_TEXT && key.equals(read(text)) ? text : null;
    } catch (RuntimeException | Error _) {
      return null;
    }
  }

  private KeyText write(@Nullable Object key, int depth) {
    checkDepth(depth);
    if (key == null) {
      return new KeyText("null", "");
    }
    var plain = PlainKeys.write(key);
    if (plain != null) {
      return plain;
    }
    var parts = new ArrayList<KeyText>();
    if (key instanceof Enum<?> constant) {
      var hashes = types.add(constant.getDeclaringClass());
      parts.add(new KeyText(hashes.simple(), constant.name()));
      parts.add(new KeyText("", hashes.full()));
    } else if (key instanceof Record) {
      var hashes = types.add(key.getClass());
      parts.add(new KeyText(hashes.simple(), hashes.full()));
    }
    for (var part : parts(key)) {
      parts.add(write(part, depth + 1));
    }
    return KeyText.of(kind(key), parts);
  }

  private static String kind(Object key) {
    return switch (key) {
      case SimpleKey _ -> key.equals(SimpleKey.EMPTY) ? "none" : "arguments";
      case Enum<?> _ -> "enum";
      case Record _ -> "record";
      case List<?> _ -> "list";
      case Set<?> _ -> "set";
      case Map<?, ?> _ -> "map";
      case Optional<?> _ -> "optional";
      case Object[] _ -> "array";
      case Object _ when key.getClass().isArray() -> key.getClass().getSimpleName();
      default -> throw new IllegalArgumentException("unknown kind of key");
    };
  }

  /** Returns the values that a composite key consists of, and none for any other key. */
  private static Collection<?> parts(Object key) {
    return switch (key) {
      case SimpleKey _ -> parts(Objects.requireNonNull(ReflectionUtils.getField(ARGUMENTS, key)));
      case Record _ -> {
        var values = new ArrayList<@Nullable Object>();
        for (var field : COMPONENTS.get(key.getClass()).fields) {
          values.add(ReflectionUtils.getField(field, key));
        }
        yield values;
      }
      case List<?> _, Set<?> _ -> (Collection<?>) key;
      case Map<?, ?> map ->
          map.entrySet().stream().map(e -> Arrays.asList(e.getKey(), e.getValue())).toList();
      case Optional<?> optional -> optional.stream().toList();
      case Object _ when key.getClass().isArray() ->
          IntStream.range(0, Array.getLength(key)).mapToObj(i -> Array.get(key, i)).toList();
      default -> List.of();
    };
  }

  /**
   * Returns a hash of a key for this JVM. Unlike {@code hashCode}, it tells apart keys such as "Aa"
   * and "BB", or (0, 31) and (1, 0).
   */
  public static long fingerprint(Object key) {
    try {
      return fingerprint(key, 0);
    } catch (RuntimeException | Error _) {
      return key.hashCode();
    }
  }

  private static long fingerprint(@Nullable Object key, int depth) {
    checkDepth(depth);
    if (key == null || key instanceof Long) {
      return key == null ? 0 : mix(1, (Long) key);
    }
    long hash = key.getClass().isArray() ? 0 : key.hashCode();
    if (key instanceof String text) {
      for (int i = 0; i < text.length(); i++) {
        hash = (hash + text.charAt(i)) * 0x9E3779B97F4A7C15L;
      }
      return mix(2, hash);
    }
    boolean ordered = !(key instanceof Set || key instanceof Map);
    for (var part : parts(key)) {
      long ofPart = fingerprint(part, depth + 1);
      hash = ordered ? mix(hash, ofPart) : hash + mix(3, ofPart);
    }
    return mix(4, hash);
  }

  private static long mix(long hash, long more) {
    long mixed = (hash * 0x9E3779B97F4A7C15L + more) * 0xBF58476D1CE4E5B9L;
    return mixed ^ (mixed >>> 31);
  }

  /** Remembers the enums and records in a local key. It never throws. */
  public void learn(Object key) {
    try {
      learn(key, 0);
    } catch (RuntimeException | Error _) {
      // Such a key cannot be encoded either, so evicting it clears the cache on other members.
    }
  }

  private void learn(@Nullable Object key, int depth) {
    if (key == null || key instanceof String || key instanceof Number) {
      return;
    }
    checkDepth(depth);
    var type = key instanceof Enum<?> constant ? constant.getDeclaringClass() : key.getClass();
    if (key instanceof Enum || key instanceof Record) {
      types.add(type);
    }
    for (var part : parts(key)) {
      learn(part, depth + 1);
    }
  }

  /**
   * Reads a key.
   *
   * @throws UnknownTypeException if it contains an unknown enum, enum constant or record
   * @throws RuntimeException if it cannot be read for another reason
   */
  public Object read(KeyText key) {
    try {
      return Objects.requireNonNull(read(key, 0));
    } catch (Error e) {
      throw new IllegalArgumentException(e);
    }
  }

  private @Nullable Object read(KeyText key, int depth) {
    checkDepth(depth);
    return switch (key.kind()) {
      case "null" -> null;
      case "none" -> SimpleKey.EMPTY;
      case "arguments" -> new SimpleKey(values(key.parts(), depth));
      case "array" -> values(key.parts(), depth);
      case "list" -> new ArrayList<>(Arrays.asList(values(key.parts(), depth)));
      case "set" -> new HashSet<>(Arrays.asList(values(key.parts(), depth)));
      case "optional" -> Arrays.stream(values(key.parts(), depth)).findFirst();
      case "map" -> map(values(key.parts(), depth));
      case "enum" -> constant(key.parts());
      case "record" -> record(key.parts(), depth);
      default -> {
        var element = PRIMITIVE_ARRAYS.get(key.kind());
        yield element == null ? PlainKeys.read(key) : array(element, values(key.parts(), depth));
      }
    };
  }

  private @Nullable Object[] values(List<KeyText> parts, int depth) {
    var values = new @Nullable Object[parts.size()];
    Arrays.setAll(values, i -> read(parts.get(i), depth + 1));
    return values;
  }

  private static Object array(Class<?> element, @Nullable Object[] values) {
    var array = Array.newInstance(element, values.length);
    for (int i = 0; i < values.length; i++) {
      Array.set(array, i, values[i]);
    }
    return array;
  }

  private static Object map(@Nullable Object[] entries) {
    var map = new HashMap<Object, Object>();
    for (var each : entries) {
      var entry = (List<?>) Objects.requireNonNull(each);
      map.put(entry.get(0), entry.get(1));
    }
    return map;
  }

  private Object constant(List<KeyText> parts) {
    var name = parts.get(0);
    var fullHash = parts.size() > 1 ? parts.get(1).text() : "";
    for (var constant : types.find(name.kind(), fullHash).getEnumConstants()) {
      if (((Enum<?>) constant).name().equals(name.text())) {
        return constant;
      }
    }
    throw new UnknownTypeException();
  }

  private Object record(List<KeyText> parts, int depth) {
    var type = types.find(parts.get(0).kind(), parts.get(0).text());
    var components = COMPONENTS.get(type);
    var values = values(parts.subList(1, parts.size()), depth);
    if (values.length != components.fields.size()) {
      throw new IllegalArgumentException(type.getName() + " has other components on the sender");
    }
    for (int i = 0; i < values.length; i++) {
      values[i] = asDeclared(values[i], components.fields.get(i));
    }
    try {
      return components.constructor.newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(e);
    }
  }

  /** Copies a collection into the kind that a record declares, such as an {@code EnumSet}. */
  private static @Nullable Object asDeclared(@Nullable Object value, Field component) {
    return (value instanceof Collection || value instanceof Map)
            && !component.getType().isInstance(value)
        ? DefaultConversionService.getSharedInstance()
            .convert(value, TypeDescriptor.forObject(value), new TypeDescriptor(component))
        : value;
  }

  private static void checkDepth(int depth) {
    if (depth > DEEPEST) {
      throw new IllegalArgumentException("the key is nested too deeply");
    }
  }

  private static Field field(Class<?> type, String name) {
    var field = Objects.requireNonNull(ReflectionUtils.findField(type, name), name);
    ReflectionUtils.makeAccessible(field);
    return field;
  }
}
