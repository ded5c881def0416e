package io.memberlist.spring.internal.codec;

import static io.memberlist.spring.internal.codec.JacksonAnnotations.find;

import java.lang.reflect.RecordComponent;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the components of a record that annotations such as {@code @JsonIgnore} hide, so that the
 * record codec omits them too.
 */
final class HiddenComponents {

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

  static String keyOf(String name) {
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
