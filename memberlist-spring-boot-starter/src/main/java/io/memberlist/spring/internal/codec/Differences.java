package io.memberlist.spring.internal.codec;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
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
 * Compares a value with its deserialized copy, and finds the fields that come back empty or with a
 * value of another class.
 *
 * <p>The comparison must not change the value. So fields hidden from Jackson are not read, and the
 * application's {@code equals} and {@code hashCode} methods are not called.
 */
final class Differences {

  private static final int MAX_DEPTH = 8;

  /**
   * A position in the value.
   *
   * @param field the field that holds the value, directly or in a collection
   * @param mayOmit whether an enclosing class leaves out fields on purpose
   */
  private record Place(String field, ResolvableType declared, int depth, boolean mayOmit) {
    Place inside(ResolvableType element) {
      return new Place(field, element, depth + 1, mayOmit);
    }
  }

  /**
   * A field that is compared.
   *
   * @param open whether it is declared as {@code Object} or a type variable
   * @param plain whether its type leaves no room for a value of another class
   */
  private record Slot(
      Field field, String name, ResolvableType declared, boolean open, boolean plain) {}

  /** The fields of a class, cached because reading annotations is slow. */
  private record Shape(List<Slot> slots, boolean omitsOnPurpose) {}

  private static final ClassValue<Shape> SHAPES =
      new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
          return new Shape(slotsOf(type), omitsOnPurpose(type));
        }
      };

  final Set<String> lost = new TreeSet<>();
  final Set<String> changed = new TreeSet<>();

  /** The plain values in open fields that change their class, and the subclasses that lose data. */
  final Set<String> certain = new TreeSet<>();

  private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());
  private final boolean thorough;

  /** Unless {@code thorough}, the comparison skips the fields that can hold nothing certain. */
  Differences(boolean thorough) {
    this.thorough = thorough;
  }

  void find(Object value, Object copy) {
    compare(value, copy, new Place("the value", ResolvableType.NONE, 0, false));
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
      if (copy.getClass().isInstance(sent) && hasDataBeyond(sent, copy.getClass())) {
        certain.add(describe(sent, copy, at.field));
      }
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
      changed.add(describe(sent, copy, at.field));
    }
  }

  private static String describe(Object sent, Object copy, String field) {
    return "%s instead of %s in %s"
        .formatted(copy.getClass().getSimpleName(), sent.getClass().getSimpleName(), field);
  }

  /** Returns whether the value shows a filled field that its base class lacks. */
  private static boolean hasDataBeyond(Object value, Class<?> base) {
    return !isOfPlatform(value.getClass())
        && SHAPES.get(value.getClass()).slots.stream()
            .map(Slot::field)
            .filter(field -> !field.getDeclaringClass().isAssignableFrom(base) && isShown(field))
            .map(field -> ReflectionUtils.getField(field, value))
            .anyMatch(data -> mayBeLazy(data) || !isEmpty(data));
  }

  private static boolean isShown(Field field) {
    var property = BeanUtils.getPropertyDescriptor(field.getDeclaringClass(), field.getName());
    return Modifier.isPublic(field.getModifiers())
        || field.isAnnotationPresent(JsonProperty.class)
        || (property != null && property.getReadMethod() != null);
  }

  private void compareFields(Object sent, Object copy, Place at) {
    var shape = SHAPES.get(sent.getClass());
    boolean mayOmit = at.mayOmit || shape.omitsOnPurpose;
    for (var slot : shape.slots) {
      if (slot.plain && !thorough) {
        continue;
      }
      var value = ReflectionUtils.getField(slot.field, sent);
      var arrived = ReflectionUtils.getField(slot.field, copy);
      if (isEmpty(arrived) && mayBeLazy(value)) {
        continue;
      }
      if (slot.open && value != null && arrived != null && changesClass(value, arrived)) {
        certain.add(describe(value, arrived, slot.name));
      } else if (!isEmpty(arrived) || isEmpty(value)) {
        compare(value, arrived, new Place(slot.name, slot.declared, at.depth + 1, mayOmit));
      } else if (!mayOmit) {
        lost.add(slot.name);
      }
    }
  }

  private static boolean changesClass(Object value, Object arrived) {
    return isSimple(value) && value.getClass() != arrived.getClass() && !arrived.equals(value);
  }

  private static List<Slot> slotsOf(Class<?> type) {
    var hidden = new HiddenFields(type);
    var records = new RecordClusterEventCodec();
    var slots = new ArrayList<Slot>();
    ReflectionUtils.doWithFields(
        type,
        field -> {
          var name = field.getDeclaringClass().getSimpleName() + "." + field.getName();
          var declared = ResolvableType.forField(field, type);
          boolean open =
              field.getType() == Object.class || field.getGenericType() instanceof TypeVariable;
          slots.add(
              new Slot(field, name, declared, open, !open && records.supportsValue(declared)));
        },
        field -> holdsData(field) && !hidden.contains(field));
    return List.copyOf(slots);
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
    var name = type.getName();
    return name.startsWith("java.")
        || (name.startsWith("org.springframework.")
            && !name.startsWith("org.springframework.samples."));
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
