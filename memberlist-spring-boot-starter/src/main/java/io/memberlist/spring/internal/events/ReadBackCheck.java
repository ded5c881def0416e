package io.memberlist.spring.internal.events;

import io.memberlist.spring.cluster.ClusterEventTypes;
import io.memberlist.spring.cluster.JsonClusterEventCodec;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Reads the first events of a type as a receiver would, and warns once if that fails or loses a
 * field. Otherwise only the receivers would notice, or nobody.
 */
final class ReadBackCheck {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  /** The first event may leave a field empty that later ones fill. */
  private static final int EVENTS = 16;

  private static final int MAX_DEPTH = 4;

  private static final String REMEDY =
      "Make it a record, or give it getters and a constructor that Jackson can use: one without"
          + " parameters, or one with @JsonCreator";

  private final AtomicInteger remaining = new AtomicInteger(EVENTS);

  private final AtomicBoolean warned = new AtomicBoolean();

  void check(JsonClusterEventCodec codec, Object event, byte[] body, byte @Nullable [] common) {
    if (remaining.get() <= 0 || remaining.getAndDecrement() <= 0) {
      return;
    }
    var problem = problem(codec, event, body, common);
    if (problem != null && warned.compareAndSet(false, true)) {
      log.warn(
          "Other instances cannot read cluster event '{}' back as {}: {}. {}",
          ClusterEventTypes.nameOf(event.getClass()),
          event.getClass().getName(),
          problem,
          REMEDY);
    }
  }

  private static @Nullable String problem(
      JsonClusterEventCodec codec, Object event, byte[] body, byte @Nullable [] common) {
    Object copy;
    try {
      var type = event.getClass();
      copy = common == null ? codec.read(body, type) : codec.readCommon(common, body, type);
    } catch (RuntimeException e) {
      return "Jackson fails with " + e.getMessage();
    }
    var lost = new TreeSet<String>();
    try {
      findLost(event, copy, MAX_DEPTH, lost);
    } catch (RuntimeException | LinkageError e) {
      return null; // A class that cannot be inspected may still travel well.
    }
    return lost.isEmpty()
        ? null
        : "they get no value for "
            + String.join(", ", lost)
            + " (mark a field transient if that is meant)";
  }

  /** Looks for fields that arrive empty. Other differences are normal, such as a time zone's. */
  private static void findLost(
      @Nullable Object sent, @Nullable Object copy, int depth, Set<String> lost) {
    if (sent == null || copy == null || depth == 0) {
      return;
    }
    if (sent instanceof Map<?, ?> map && copy instanceof Map<?, ?> copied) {
      findLost(map.values(), copied.values(), depth, lost);
    } else if (sent instanceof Collection<?> all && copy instanceof Collection<?> copied) {
      // The elements of an unordered collection cannot be paired.
      if (!all.isEmpty()
          && all.size() == copied.size()
          && (all instanceof List || all.size() == 1)) {
        findLost(all.iterator().next(), copied.iterator().next(), depth - 1, lost);
      }
    } else if (sent.getClass() == copy.getClass() && !omitsOnPurpose(sent.getClass())) {
      ReflectionUtils.doWithFields(
          sent.getClass(),
          field -> {
            var value = field.get(sent);
            var arrived = field.get(copy);
            if (!isEmpty(value) && isEmpty(arrived)) {
              lost.add(field.getDeclaringClass().getSimpleName() + "." + field.getName());
            } else {
              findLost(value, arrived, depth - 1, lost);
            }
          },
          ReadBackCheck::holdsData);
    }
  }

  private static boolean holdsData(Field field) {
    return (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
        && !field.isSynthetic()
        && !field.getDeclaringClass().getName().startsWith("java.")
        && !HeardTypes.isOfSpring(field.getDeclaringClass())
        && field.trySetAccessible();
  }

  /** A class that tells Jackson what to leave out, or how to write it, knows what it loses. */
  private static boolean omitsOnPurpose(Class<?> type) {
    return Stream.<AnnotatedElement[]>of(
            new AnnotatedElement[] {type}, type.getDeclaredFields(), type.getMethods())
        .flatMap(Arrays::stream)
        .flatMap(element -> Arrays.stream(element.getAnnotations()))
        .map(annotation -> annotation.annotationType().getSimpleName())
        .anyMatch(Set.of("JsonIgnore", "JsonValue", "JsonSerialize")::contains);
  }

  private static boolean isEmpty(@Nullable Object value) {
    return ObjectUtils.isEmpty(value)
        || Boolean.FALSE.equals(value)
        || (value instanceof Number number && number.doubleValue() == 0);
  }
}
