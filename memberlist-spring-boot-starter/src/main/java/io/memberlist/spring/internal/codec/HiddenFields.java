package io.memberlist.spring.internal.codec;

import static org.springframework.core.annotation.MergedAnnotations.SearchStrategy.TYPE_HIERARCHY;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ReflectionUtils;

/**
 * The fields of a class whose values Jackson's annotations may hide, wholly or in part. {@link
 * Differences} skips them, because such a value may load itself from a database or lead back to its
 * owner.
 */
final class HiddenFields {

  /**
   * The annotations that may hide a field. They are matched by simple name, because {@code
   * JsonSerialize} changed its package between Jackson 2 and 3.
   */
  private static final Set<String> HIDING =
      Set.of(
          "JsonIgnore",
          "JsonBackReference",
          "JsonIgnoreProperties",
          "JsonIncludeProperties",
          "JsonIdentityReference",
          "JsonFilter",
          "JsonSerialize");

  private final Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
  private boolean all;

  HiddenFields(Class<?> type) {
    var annotations = MergedAnnotations.from(type, TYPE_HIERARCHY);
    all = hasAny(annotations, Set.of("JsonSerialize"));
    annotations.stream(JsonIgnoreProperties.class)
        .forEach(ignored -> Collections.addAll(names, ignored.getStringArray("value")));
    var included = AnnotatedElementUtils.findMergedAnnotation(type, JsonIncludeProperties.class);
    ReflectionUtils.doWithFields(
        type,
        field -> {
          note(field, field.getName());
          if (MergedAnnotations.from(field.getType(), TYPE_HIERARCHY)
                  .isPresent(JsonIgnoreType.class)
              || (included != null && !Arrays.asList(included.value()).contains(field.getName()))) {
            names.add(field.getName());
          }
        });
    ReflectionUtils.doWithMethods(
        type,
        method -> note(method, method.getName().replaceFirst("^(get|is|set)(?=\\p{Lu})", "")),
        ReflectionUtils.USER_DECLARED_METHODS);
  }

  private void note(AnnotatedElement member, String name) {
    var annotations = MergedAnnotations.from(member, TYPE_HIERARCHY);
    all |= annotations.isPresent(JsonValue.class);
    if (hasAny(annotations, HIDING)
        || annotations.stream(JsonProperty.class)
            .anyMatch(each -> each.synthesize().access() == JsonProperty.Access.WRITE_ONLY)) {
      names.add(name);
    }
  }

  private static boolean hasAny(MergedAnnotations annotations, Set<String> names) {
    return annotations.stream().anyMatch(each -> names.contains(each.getType().getSimpleName()));
  }

  boolean contains(Field field) {
    return all || names.contains(field.getName());
  }
}
