package io.memberlist.spring.internal.codec;

import io.memberlist.spring.internal.spi.EventSources;
import io.memberlist.spring.internal.spi.Layout;
import io.memberlist.spring.internal.spi.Layout.Mask;
import io.memberlist.spring.internal.spi.Layout.Property;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEvent;
import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * The parts of a class, sorted by what its JSON says about them.
 *
 * @param stored the properties that show a field. If a serializer writes the class, all its fields
 * @param computed the other properties
 * @param unseen the fields that are neither shown nor hidden on purpose
 * @param hides whether a field is hidden on purpose
 */
record Shape(
    Layout layout, List<Slot> stored, List<Slot> computed, List<Slot> unseen, boolean hides) {

  /** What the declaration of a slot promises about the classes of its values. */
  enum Declared {
    CLASSES,
    /** A type variable. The contents of a map in it count as {@link #DATA}. */
    VARIABLE,
    /** {@code Object}, which holds a simple value or else {@link #DATA}. */
    OBJECT,
    /** A container of {@code Object}, whose contents arrive as maps, lists and simple values. */
    DATA;

    private static final int DEEPEST = 8;

    static Declared of(ResolvableType type, int depth) {
      var raw = type.toClass();
      if (raw == Object.class || depth == DEEPEST) {
        return isOwnVariable(type) ? VARIABLE : depth == 0 ? OBJECT : DATA;
      }
      if (raw.isArray()) {
        return of(type.getComponentType(), depth + 1);
      }
      boolean map = Map.class.isAssignableFrom(raw);
      if (!map && !Collection.class.isAssignableFrom(raw) && raw != Optional.class) {
        return CLASSES;
      }
      var container =
          isOfPlatform(raw) && type.hasGenerics() ? type : map ? type.asMap() : type.asCollection();
      var inside = Stream.of(container.getGenerics()).map(each -> of(each, depth + 1)).toList();
      if (inside.contains(DATA)) {
        return DATA;
      }
      return inside.contains(VARIABLE) && !map && raw != Collection.class ? VARIABLE : CLASSES;
    }

    /** A raw container, or a subclass of one, shows the JDK's variables in place of Object. */
    private static boolean isOwnVariable(ResolvableType type) {
      return type.getType() instanceof TypeVariable<?> variable
          && !(variable.getGenericDeclaration() instanceof Class<?> owner && isOfPlatform(owner));
    }
  }

  /**
   * A property or a field.
   *
   * @param name for messages, such as {@code Order.id}
   * @param property null for a field that is compared by itself
   * @param field the field, if there is one that can be read
   * @param sources not null for the source of an event
   */
  record Slot(
      String name,
      Declared declared,
      Mask mask,
      @Nullable Property property,
      @Nullable Field field,
      @Nullable EventSources sources) {

    /** The place of a value that no field holds. */
    static final Slot ROOT = new Slot("the value", Declared.CLASSES, Mask.NONE, null, null, null);

    @Nullable Object of(Object bean) throws Exception {
      return property != null ? property.getter().get(bean) : fieldOf(bean);
    }

    @Nullable Object ofCopy(Object copy) {
      try {
        return of(copy);
      } catch (Exception _) {
        return fieldOf(copy); // The getter needs a field that is empty.
      }
    }

    @Nullable Object fieldOf(Object bean) {
      return field == null ? null : ReflectionUtils.getField(field, bean);
    }

    @Nullable String jsonName() {
      return property == null ? null : property.name();
    }

    boolean isFormatted() {
      return property != null && property.formatted();
    }
  }

  boolean isBean() {
    return layout.properties() != null;
  }

  static Shape of(Class<?> type, Layout layout) {
    var fields = new ArrayList<Field>();
    ReflectionUtils.doWithFields(type, fields::add, Shape::holdsData);
    var properties = layout.properties();
    if (properties == null) {
      return new Shape(layout, slots(type, fields, Mask.FILTER), List.of(), List.of(), false);
    }
    var stored = new ArrayList<Slot>();
    var computed = new ArrayList<Slot>();
    var unshown = new ArrayList<>(fields);
    boolean hides = false;
    for (var each : properties) {
      var field = fields.stream().filter(it -> shows(each, it)).findFirst().orElse(null);
      unshown.remove(field);
      if (EventSources.isSource(type, each.member().getName())) {
        var name = type.getSimpleName() + ".source";
        stored.add(
            new Slot(name, Declared.OBJECT, Mask.FILTER, each, null, new EventSources(type)));
      } else if (field != null && Modifier.isTransient(field.getModifiers())) {
        hides = true;
      } else if (each.member().getDeclaringClass() != ApplicationEvent.class) {
        (field != null || each.name() == null ? stored : computed).add(slot(type, each, field));
      }
    }
    hides |= unshown.removeIf(Shape::isHidden);
    return new Shape(layout, stored, computed, slots(type, unshown, Mask.NONE), hides);
  }

  private static Slot slot(Class<?> type, Property property, @Nullable Field field) {
    var declared =
        property.member() instanceof Method getter
            ? ResolvableType.forMethodReturnType(getter, type)
            : ResolvableType.forField((Field) property.member(), type);
    return new Slot(
        type.getSimpleName() + "." + (field != null ? field : property.member()).getName(),
        Declared.of(declared, 0),
        property.mask(),
        property,
        field != null && isReadable(field) ? field : null,
        null);
  }

  private static List<Slot> slots(Class<?> type, List<Field> fields, Mask mask) {
    return fields.stream()
        .filter(each -> isReadable(each) && !Modifier.isTransient(each.getModifiers()))
        .map(each -> {
          var declared = Declared.of(ResolvableType.forField(each, type), 0);
          return new Slot(
              type.getSimpleName() + "." + each.getName(), declared, mask, null, each, null);
        })
        .toList();
  }

  /** Names with a dollar sign belong to generated fields, such as Kotlin's lazy properties. */
  private static boolean holdsData(Field field) {
    return !Modifier.isStatic(field.getModifiers())
        && !field.getName().contains("$")
        && !field.getDeclaringClass().isAssignableFrom(ApplicationEvent.class);
  }

  private static boolean isReadable(Field field) {
    return !isOfPlatform(field.getDeclaringClass()) && field.trySetAccessible();
  }

  static boolean isOfPlatform(Class<?> type) {
    return type.getName().startsWith("java.") || type.getName().startsWith("sun.");
  }

  /** Also pairs getters with fields such as {@code isPaid} or {@code mName}, unlike Jackson. */
  private static boolean shows(Property property, Field field) {
    var member = property.member().getName();
    var names =
        Stream.of(field.getName(), field.getName().replaceFirst("^m(?=\\p{Lu})", ""))
            .map(HiddenComponents::keyOf)
            .toList();
    return Stream.of(member, member.replaceFirst("^(get|is)", ""), String.valueOf(property.name()))
        .map(HiddenComponents::keyOf)
        .anyMatch(names::contains);
  }

  /** A field that is not shown is hidden on purpose if it says so, or if Jackson would show it. */
  private static boolean isHidden(Field field) {
    var owner = field.getDeclaringClass();
    var name = StringUtils.capitalize(field.getName());
    return (field.getModifiers() & (Modifier.PUBLIC | Modifier.TRANSIENT)) != 0
        || owner.isRecord()
        || JacksonAnnotations.anyOn(field)
        || Stream.of("get" + name, "is" + name)
            .map(getter -> ReflectionUtils.findMethod(owner, getter))
            .anyMatch(it ->
                it != null
                    && (Modifier.isPublic(it.getModifiers()) || JacksonAnnotations.anyOn(it)));
  }
}
