package io.memberlist.spring.internal.codec;

import static org.springframework.core.annotation.MergedAnnotations.SearchStrategy.TYPE_HIERARCHY;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.RecordComponent;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.core.annotation.AnnotationFilter;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the components of a record that annotations such as {@code @JsonIgnore} hide, so that the
 * record codec omits them too.
 *
 * <p>The similar class {@code HiddenFields} is not reused: it needs Jackson on the class path, and
 * also counts annotations that may hide nothing.
 */
final class HiddenComponents {

  private static final String JACKSON = "com.fasterxml.jackson.annotation.";

  private HiddenComponents() {}

  static boolean isHidden(RecordComponent component) {
    var access = onComponent(component, "JsonProperty").getValue("access");
    var owner = component.getDeclaringRecord();
    return isTrue(onComponent(component, "JsonIgnore"), "value")
        || isTrue(find(component.getType(), "JsonIgnoreType"), "value")
        || access.filter(each -> each.toString().equals("WRITE_ONLY")).isPresent()
        || byName(find(owner, "JsonIgnoreProperties"), find(owner, "JsonIncludeProperties"))
            .test(keyOf(component));
  }

  /** Returns which {@linkplain #keyOf keys} the component hides in the records that it holds. */
  static Predicate<String> hiddenWithin(RecordComponent component) {
    return byName(
        onComponent(component, "JsonIgnoreProperties"),
        onComponent(component, "JsonIncludeProperties"));
  }

  /** Returns the component's name in JSON, in a form that no usual naming strategy changes. */
  static String keyOf(RecordComponent component) {
    var renamed = onComponent(component, "JsonProperty").getValue("value", String.class);
    return keyOf(renamed.filter(each -> !each.isEmpty()).orElse(component.getName()));
  }

  private static String keyOf(String name) {
    return name.replaceAll("[-_.]", "").toLowerCase(Locale.ROOT);
  }

  private static Predicate<String> byName(
      MergedAnnotation<?> ignoring, MergedAnnotation<?> including) {
    Set<String> ignored = isTrue(ignoring, "allowGetters") ? Set.of() : keys(ignoring);
    if (!including.isPresent()) {
      return ignored::contains;
    }
    var included = keys(including);
    return key -> ignored.contains(key) || !included.contains(key);
  }

  private static MergedAnnotation<?> onComponent(RecordComponent component, String annotation) {
    var onAccessor = find(component.getAccessor(), annotation);
    // If the accessor is written by hand, only the field has the annotations of the component.
    var field = ReflectionUtils.findField(component.getDeclaringRecord(), component.getName());
    return onAccessor.isPresent() || field == null ? onAccessor : find(field, annotation);
  }

  /** Looks for the annotation by its name, because Jackson may be missing. */
  private static MergedAnnotation<?> find(AnnotatedElement element, String annotation) {
    return MergedAnnotations.search(TYPE_HIERARCHY)
        .withAnnotationFilter(new NotOfJackson())
        .from(element)
        .get(JACKSON + annotation);
  }

  /** Skips what Jackson skips, so that a faulty annotation of another library does no harm. */
  private static final class NotOfJackson implements AnnotationFilter {

    @Override
    public boolean matches(Class<?> type) {
      return matches(type.getName())
          && Stream.of(type.getAnnotations())
              .map(each -> each.annotationType().getName())
              .noneMatch((JACKSON + "JacksonAnnotationsInside")::equals);
    }

    @Override
    public boolean matches(String type) {
      return !type.startsWith(JACKSON);
    }
  }

  private static boolean isTrue(MergedAnnotation<?> annotation, String attribute) {
    return annotation.getValue(attribute, Boolean.class).orElse(false);
  }

  private static Set<String> keys(MergedAnnotation<?> annotation) {
    return annotation.getValue("value", String[].class).stream()
        .flatMap(Stream::of)
        .map(HiddenComponents::keyOf)
        .collect(Collectors.toSet());
  }
}
