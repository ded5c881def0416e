package io.memberlist.spring.internal.codec;

import static org.springframework.core.annotation.MergedAnnotations.SearchStrategy.TYPE_HIERARCHY;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Set;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** What the declaration of a type says about all its values, which saves work on each of them. */
final class Plainness {

  /** The annotations that may hide data, and that only Jackson can apply. */
  private static final Set<String> MASKS =
      Set.of(
          "JsonSerialize", "JsonValue", "JsonFilter", "JsonBackReference", "JsonIdentityReference");

  private final JsonClusterEventCodec json;
  private final RecordClusterEventCodec records = new RecordClusterEventCodec();
  private final Set<Class<?>> visited = new HashSet<>();
  private boolean plain = true;
  private boolean customized;
  private boolean masked;

  Plainness(JsonClusterEventCodec json, ResolvableType type) {
    this.json = json;
    try {
      if (records.supportsValue(type)) {
        visit(type);
      } else {
        visitMembers(type.toClass());
      }
    } catch (RuntimeException _) {
      plain = false; // A mapper cannot write the type, as writing will show.
    }
  }

  /** Returns whether all fields are simple values, or records and collections of such. */
  boolean isPlain() {
    return plain;
  }

  /** Returns whether the application's mapper shows of each value what the standard mapper does. */
  boolean isStandard() {
    return plain && !customized;
  }

  /** Returns whether an annotation in the classes themselves may mask a value. */
  boolean isMasked() {
    return masked;
  }

  private void visit(ResolvableType type) {
    plain &= records.supportsValue(type);
    if (!plain) {
      return;
    }
    var raw = type.toClass();
    if (raw.isRecord()) {
      visitMembers(raw);
      return;
    }
    if (visited.add(raw)) {
      var boxed = ClassUtils.resolvePrimitiveIfNecessary(raw);
      customized |= !json.standard().layout(boxed).equals(json.own().layout(boxed));
    }
    if (raw.isArray()) {
      visit(type.getComponentType());
    }
    for (var argument : type.getGenerics()) {
      visit(argument);
    }
  }

  private void visitMembers(Class<?> type) {
    if (!visited.add(type)) {
      return;
    }
    var layout = json.standard().layout(type);
    customized |= !layout.equals(json.own().layout(type));
    noteMasks(type);
    ReflectionUtils.doWithLocalMethods(type, this::noteMasks);
    var members = new ArrayList<Member>(layout.members());
    ReflectionUtils.doWithFields(
        type, members::add, each -> !Modifier.isStatic(each.getModifiers()));
    for (var member : members) {
      if (member instanceof Field field) {
        noteMasks(field);
        visit(ResolvableType.forField(field, type));
      } else {
        visit(ResolvableType.forMethodReturnType((Method) member, type));
      }
    }
  }

  private void noteMasks(AnnotatedElement element) {
    masked |=
        MergedAnnotations.from(element, TYPE_HIERARCHY).stream()
            .anyMatch(each -> MASKS.contains(each.getType().getSimpleName()));
  }
}
