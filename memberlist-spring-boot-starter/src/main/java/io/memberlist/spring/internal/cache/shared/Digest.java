package io.memberlist.spring.internal.cache.shared;

import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.spring.internal.cache.keys.PlainKeys;
import io.memberlist.spring.internal.cache.stores.Stores;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NativeDetector;
import org.springframework.util.ReflectionUtils;

/**
 * Sums up the fields of a value, alike on every instance. It runs no code of the application, and
 * does not trust {@code equals}, which an entity bases on its id.
 *
 * <ol>
 *   <li>The parts are written breadth first, and an object that is met again as its number. No two
 *       different graphs give the same bytes, and the digest is the start of their SHA-256.
 *   <li>A set or map without an order is sorted first. A poor order only makes equal values differ.
 *   <li>A value has no digest if a part cannot be read, or if it is beyond a bound. It then differs
 *       from all, which costs a load.
 * </ol>
 */
final class Digest {

  /** A value without a digest. */
  static final Object UNREADABLE = new Object();

  /**
   * The most objects and collections, which texts, numbers and dates are not. Also the most to
   * sort.
   */
  private static final int MOST_OBJECTS = 2_000;

  private static final int MOST_PARTS = 10_000;
  private static final int MOST_BYTES = 256 * 1024;

  private static final int NULL = 0;
  private static final int SEEN = 1;

  private static final Set<Class<?>> AS_TEXT =
      Set.of(
          AtomicInteger.class,
          AtomicLong.class,
          AtomicBoolean.class,
          StringBuilder.class,
          Boolean.class);

  private static final class UnreadableException extends RuntimeException {
    private static final long serialVersionUID = 1;

    UnreadableException() {
      super(null, null, false, false);
    }
  }

  /** How the objects of a class are written, after a hash of the name that they count as. */
  private record Form(
      int tag, boolean numbered, List<Field> fields, BiConsumer<Digest, Object> content) {

    static Form of(
        String name, boolean numbered, List<Field> fields, BiConsumer<Digest, Object> content) {
      return new Form(
          (int) sha256(StandardCharsets.UTF_8.encode(name + fields)), numbered, fields, content);
    }

    static Form plain(Class<?> type, BiConsumer<Digest, Object> content) {
      return of(type.getName(), false, List.of(), content);
    }

    static Form container(String name, BiConsumer<Digest, Object> content) {
      return of(name, true, List.of(), content);
    }
  }

  private static final ClassValue<Form> FORMS =
      new ClassValue<>() {
        @Override
        protected Form computeValue(Class<?> type) {
          return formOf(type);
        }
      };

  private final Map<Object, Integer> numbers = new IdentityHashMap<>();
  private final List<@Nullable Object> parts = new ArrayList<>();
  private ByteBuffer out = ByteBuffer.allocate(256);
  private int ranked;

  private Digest() {}

  /** Returns the digest of a value, or {@link Eviction#NO_DIGEST}. */
  static long of(@Nullable Object value) {
    var digest = new Digest();
    try {
      digest.add(value);
      for (int i = 0; i < digest.parts.size(); i++) {
        digest.write(digest.parts.get(i));
      }
    } catch (RuntimeException | LinkageError _) {
      return Eviction.NO_DIGEST; // Another thread may also be changing a collection.
    }
    return sha256(digest.out.flip());
  }

  private static long sha256(ByteBuffer bytes) {
    try {
      var sha = MessageDigest.getInstance("SHA-256");
      sha.update(bytes);
      return ByteBuffer.wrap(sha.digest()).getLong();
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every JDK has SHA-256", e);
    }
  }

  private static Form formOf(Class<?> type) {
    if (type == String.class || AS_TEXT.contains(type)) {
      return Form.plain(type, (to, it) -> to.writeText(it.toString()));
    } else if (type == Long.class || type == Integer.class) {
      return Form.plain(type, (to, it) -> to.room(8).putLong(((Number) it).longValue()));
    } else if (type == Instant.class) {
      return Form.plain(
          type,
          (to, it) ->
              to.room(12)
                  .putLong(((Instant) it).getEpochSecond())
                  .putInt(((Instant) it).getNano()));
    } else if (Enum.class.isAssignableFrom(type)) {
      return Form.plain(type, (to, it) -> to.writeText(((Enum<?>) it).name()));
    } else if (type == byte[].class) {
      return Form.plain(
          type,
          (to, it) ->
              to.room(4L + Array.getLength(it)).putInt(Array.getLength(it)).put((byte[]) it));
    } else if (type.isArray()) {
      return Form.container(type.getName(), Digest::writeArray);
    } else if (LazyReferences.isOne(type)) {
      return Form.container("lazy", Digest::writeLazy);
    } else if (!Stores.isOfJdk(type)) {
      return fieldsOf(type);
    }
    return Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)
        ? Form.container("collection", Digest::writeCollection)
        : Form.plain(type, Digest::writeOther);
  }

  /**
   * The JDK's fields are closed, a native image may list none, and a lambda's name differs between
   * JVMs. The fields that Hibernate adds to an entity lead to its session.
   */
  private static Form fieldsOf(Class<?> type) {
    var fields = new ArrayList<Field>();
    ReflectionUtils.doWithFields(
        type,
        fields::add,
        it -> !Modifier.isStatic(it.getModifiers()) && !it.getName().startsWith("$$_hibernate_"));
    if (NativeDetector.inNativeImage()
        || type.isHidden()
        || fields.stream()
            .anyMatch(it -> Stores.isOfJdk(it.getDeclaringClass()) || !it.trySetAccessible())) {
      return Form.plain(type, (_, _) -> require(false));
    }
    fields.sort(Comparator.comparing(Field::toString));
    return Form.of(
        type.getName(),
        true,
        fields,
        (to, it) -> fields.forEach(field -> to.add(ReflectionUtils.getField(field, it))));
  }

  /** An empty collection gets no number, because whether it is shared is an accident. */
  private void write(@Nullable Object part) {
    if (part == null) {
      room(4).putInt(NULL);
      return;
    }
    var form = FORMS.get(part.getClass());
    var number = form.numbered ? numbers.get(part) : null;
    if (number != null) {
      room(8).putInt(SEEN).putInt(number);
      return;
    }
    int before = parts.size();
    room(4).putInt(form.tag);
    form.content.accept(this, part);
    if (form.numbered && parts.size() > before) {
      numbers.put(part, numbers.size());
      require(numbers.size() <= MOST_OBJECTS);
    }
  }

  private void writeText(String text) {
    var buffer = room(4 + 2L * text.length()).putInt(text.length());
    buffer.asCharBuffer().put(text);
    buffer.position(buffer.position() + 2 * text.length());
  }

  private void writeOther(Object value) {
    if (value instanceof Optional<?> optional) {
      add(optional.orElse(null));
      return;
    }
    // The text of a long number takes longer to compute than its length suggests.
    var digits = value instanceof BigDecimal decimal ? decimal.unscaledValue() : value;
    require(!(digits instanceof BigInteger number) || number.bitLength() < MOST_PARTS);
    var plain = PlainKeys.write(value);
    if (plain == null) {
      throw new UnreadableException();
    }
    writeText(plain.text());
  }

  private void writeArray(Object array) {
    int length = Array.getLength(array);
    writeSize('a', length);
    for (int i = 0; i < length; i++) {
      add(Array.get(array, i));
    }
  }

  private void writeLazy(Object reference) {
    var id = LazyReferences.idOf(reference);
    room(1).put((byte) (id == null ? 0 : 1));
    writeCollection(id == null ? reference : id);
  }

  private void writeCollection(Object all) {
    int before = parts.size();
    int size;
    if (all instanceof Map<?, ?> map) {
      size = 2 * writeSize('m', map.size());
      for (var entry : sorted(map.entrySet(), Map.Entry::getKey)) {
        add(entry.getKey());
        add(entry.getValue());
      }
    } else {
      var elements = (Collection<?>) all;
      size = writeSize(all instanceof Set ? 's' : 'l', elements.size());
      (all instanceof Set<?> set ? sorted(set, it -> it) : elements).forEach(this::add);
    }
    require(parts.size() == before + size);
  }

  private <T> Collection<T> sorted(Set<T> set, Function<T, @Nullable Object> key) {
    if (set.spliterator().hasCharacteristics(Spliterator.ORDERED)) {
      return set;
    }
    require(set.size() <= MOST_OBJECTS);
    var elements = new ArrayList<>(set);
    var ranksAndIndexes = new long[elements.size()];
    Arrays.setAll(
        ranksAndIndexes,
        i -> (long) rank(LazyReferences.unwrap(key.apply(elements.get(i))), 2) << 32 | i);
    Arrays.sort(ranksAndIndexes);
    return Arrays.stream(ranksAndIndexes).mapToObj(each -> elements.get((int) each)).toList();
  }

  /** Returns a number for sorting that does not depend on the JVM, from the nearest fields. */
  private int rank(@Nullable Object part, int depth) {
    require(++ranked <= MOST_PARTS);
    if (part instanceof Enum<?> constant) {
      return constant.name().hashCode();
    } else if (part instanceof Comparable && Stores.isOfJdk(part.getClass())) {
      return part.hashCode();
    }
    int rank = 0;
    if (part != null && depth > 0) {
      for (var field : FORMS.get(part.getClass()).fields) {
        rank =
            31 * rank
                + rank(LazyReferences.unwrap(ReflectionUtils.getField(field, part)), depth - 1);
      }
    }
    return rank;
  }

  private int writeSize(char kind, int size) {
    require(size <= MOST_PARTS - parts.size());
    room(6).putChar(kind).putInt(size);
    return size;
  }

  private void add(@Nullable Object part) {
    require(parts.size() < MOST_PARTS);
    parts.add(LazyReferences.unwrap(part));
  }

  /** Returns the buffer, with room for that many more bytes. */
  private ByteBuffer room(long bytes) {
    if (out.remaining() < bytes) {
      require(out.position() + bytes <= MOST_BYTES);
      int capacity = (int) Math.min(MOST_BYTES, 4 * (out.position() + bytes));
      out = ByteBuffer.allocate(capacity).put(out.flip());
    }
    return out;
  }

  private static void require(boolean readable) {
    if (!readable) {
      throw new UnreadableException();
    }
  }
}
