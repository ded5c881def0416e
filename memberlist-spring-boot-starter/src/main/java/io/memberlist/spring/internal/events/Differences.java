package io.memberlist.spring.internal.events;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.core.ResolvableType;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Compares an event with its deserialized copy, and finds the fields that come back empty or with a
 * value of another class. Other differences, such as in time zones, are normal.
 *
 * <p>The comparison must not change the event. So fields hidden from Jackson are not read, and the
 * application's {@code equals} and {@code hashCode} methods are not called.
 */
final class Differences {

  private static final int MAX_DEPTH = 8;

  /**
   * A position in the event.
   *
   * @param field the field that holds the value, directly or in a collection
   * @param mayOmit whether an enclosing class leaves out fields on purpose
   */
  private record Place(String field, ResolvableType declared, int depth, boolean mayOmit) {
    Place inside(ResolvableType element) {
      return new Place(field, element, depth + 1, mayOmit);
    }
  }

  final Set<String> lost = new TreeSet<>();
  final Set<String> changed = new TreeSet<>();
  private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Map<Class<?>, Boolean> omitting = new HashMap<>();
  private final Map<Class<?>, HiddenFields> hiding = new HashMap<>();

  void find(Object event, Object copy) {
    compare(event, copy, new Place("the event", ResolvableType.NONE, 0, false));
  }

  private void compare(@Nullable Object sent, @Nullable Object copy, Place at) {
    if (sent == null || copy == null || sent == copy || at.depth > MAX_DEPTH) {
      return;
    }
    if (sent instanceof Map<?, ?> map && copy instanceof Map<?, ?> copied) {
      var types = at.declared.asMap();
      compareAll(map.keySet(), copied.keySet(), at.inside(types.getGeneric(0)));
      var values = new HashMap<Object, Object>();
      copied.forEach((key, value) -> values.put(identity(key), value));
      var inside = at.inside(types.getGeneric(1));
      map.forEach((key, value) -> compare(value, isSimple(key) ? values.get(key) : null, inside));
    } else if (sent instanceof Collection<?> all && copy instanceof Collection<?> copied) {
      if (all instanceof Set && !(copy instanceof Set) && at.declared.toClass() == Object.class) {
        changed.add("a List instead of a Set in " + at.field);
      }
      compareAll(all, copied, at.inside(at.declared.asCollection().getGeneric()));
    } else if (sent instanceof Object[] all && copy instanceof Object[] copied) {
      compareAll(
          Arrays.asList(all), Arrays.asList(copied), at.inside(at.declared.getComponentType()));
    } else if (sent instanceof Optional<?> one && copy instanceof Optional<?> copied) {
      compare(one.orElse(null), copied.orElse(null), at.inside(at.declared.getGeneric()));
    } else if (sent.getClass() != copy.getClass()) {
      compareClasses(sent, copy, at);
    } else if (!isOfPlatform(sent.getClass()) && visited.add(copy)) {
      compareFields(sent, copy, at);
    }
  }

  private void compareAll(Collection<?> sent, Collection<?> copy, Place at) {
    if (sent.size() == copy.size() && (copy instanceof List || copy.size() == 1)) {
      var copies = copy.iterator();
      sent.forEach(each -> compare(each, copies.next(), at));
      return;
    }
    // The elements cannot be paired by position, so look only for elements whose class has changed.
    var originals = new HashMap<Object, Object>();
    sent.forEach(each -> originals.put(identity(each), each));
    var strangers = new HashMap<Class<?>, Object>();
    for (var each : copy) {
      if (originals.remove(identity(each)) == null && each != null) {
        strangers.put(each.getClass(), each);
      }
    }
    for (var each : originals.values()) {
      if (each != null && !strangers.isEmpty() && !strangers.containsKey(each.getClass())) {
        compareClasses(each, strangers.values().iterator().next(), at);
      }
    }
  }

  /** Returns a safe hash key for a value: the value itself if it is simple, or else its type. */
  private static @Nullable Object identity(@Nullable Object value) {
    if (value == null || isSimple(value)) {
      return value;
    }
    return value instanceof Map
        ? Map.class
        : value instanceof Iterable ? Iterable.class : value.getClass();
  }

  /** Returns whether the value is null, an enum or a simple JDK value, and so is safe to hash. */
  private static boolean isSimple(@Nullable Object value) {
    return value == null
        || value instanceof Enum
        || (isOfPlatform(value.getClass()) && BeanUtils.isSimpleValueType(value.getClass()));
  }

  /**
   * Records a change of class, unless it is harmless: a {@code Timestamp} may arrive as an equal
   * {@code Date}, and a collection, map or JSON tree as another implementation.
   */
  private void compareClasses(Object sent, Object copy, Place at) {
    boolean alike =
        (isOfPlatform(copy.getClass()) && copy.equals(sent))
            || (sent instanceof Iterable && copy instanceof Iterable)
            || (sent instanceof Map && copy instanceof Map);
    if (!alike) {
      changed.add(
          "%s instead of %s in %s"
              .formatted(
                  copy.getClass().getSimpleName(), sent.getClass().getSimpleName(), at.field));
    }
  }

  private void compareFields(Object sent, Object copy, Place at) {
    boolean mayOmit =
        at.mayOmit || omitting.computeIfAbsent(sent.getClass(), Differences::omitsOnPurpose);
    var hidden = hiding.computeIfAbsent(sent.getClass(), HiddenFields::new);
    ReflectionUtils.doWithFields(
        sent.getClass(),
        field -> {
          var name = field.getDeclaringClass().getSimpleName() + "." + field.getName();
          var value = field.get(sent);
          var arrived = field.get(copy);
          if (isEmpty(arrived) && mayBeLazy(value)) {
            return;
          }
          if (!isEmpty(arrived) || isEmpty(value)) {
            var declared = ResolvableType.forField(field, sent.getClass());
            compare(value, arrived, new Place(name, declared, at.depth + 1, mayOmit));
          } else if (!mayOmit) {
            lost.add(name);
          }
        },
        field -> holdsData(field) && !hidden.contains(field));
  }

  /**
   * Returns whether the value is a custom collection or map, which may load its contents when read.
   * The caller does not read such a value if the copy's field is empty, because the field may have
   * been excluded on purpose, for example by a Jackson mix-in.
   */
  private static boolean mayBeLazy(@Nullable Object value) {
    return (value instanceof Collection || value instanceof Map) && !isOfPlatform(value.getClass());
  }

  /**
   * Returns whether a field should be compared. Names with a dollar sign belong to generated
   * fields, such as those of Kotlin's lazy properties.
   */
  private static boolean holdsData(Field field) {
    return (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
        && !field.isSynthetic()
        && !field.getName().contains("$")
        && !isOfPlatform(field.getDeclaringClass())
        && field.trySetAccessible();
  }

  private static boolean isOfPlatform(Class<?> type) {
    return type.getName().startsWith("java.") || HeardTypes.isOfSpring(type);
  }

  /** Returns whether Jackson annotations on the class suggest that it omits fields on purpose. */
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
