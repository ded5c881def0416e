package io.memberlist.spring.internal.boot3;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.AnnotationIntrospectorPair;
import io.memberlist.spring.internal.spi.CompleteAnnotations;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.KotlinDetector;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** The twin of the starter's {@code BareIntrospector}, for Jackson 2. */
final class Jackson2BareIntrospector extends AnnotationIntrospectorPair {
  private static final long serialVersionUID = 1L;

  private static final Pattern CAPITALS = Pattern.compile("^\\p{Ll}\\p{Lu}+");

  Jackson2BareIntrospector(AnnotationIntrospector own) {
    super(own, AnnotationIntrospector.nopInstance());
  }

  private static boolean isSimple(Annotated at) {
    return at instanceof AnnotatedMember
        && Jackson2MaskedProperty.isSimple(
            at instanceof AnnotatedMethod setter && setter.getParameterCount() == 1
                ? setter.getParameterType(0)
                : at.getType());
  }

  @Override
  public @Nullable Object findDeserializer(Annotated at) {
    return isSimple(at) ? null : super.findDeserializer(at);
  }

  @Override
  public @Nullable Object findKeyDeserializer(Annotated at) {
    return isSimple(at) ? null : super.findKeyDeserializer(at);
  }

  @Override
  public @Nullable Object findContentDeserializer(Annotated at) {
    return isSimple(at) ? null : super.findContentDeserializer(at);
  }

  @Override
  public @Nullable Object findDeserializationConverter(Annotated at) {
    return isSimple(at) ? null : super.findDeserializationConverter(at);
  }

  @Override
  public JsonFormat.@Nullable Value findFormat(Annotated at) {
    return isSimple(at) ? null : super.findFormat(at);
  }

  @Override
  public @Nullable String findImplicitPropertyName(AnnotatedMember at) {
    var given = super.findImplicitPropertyName(at);
    var name = given == null && at instanceof AnnotatedField ? at.getName() : given;
    var owner = at.getDeclaringClass();
    return name != null
        ? CompleteAnnotations.asItsGetter(owner, at.getRawType(), inLowerCase(owner, name))
        : null;
  }

  /** Pairs a field or parameter {@code eTag} with its getter, which Jackson 2 names "etag". */
  private static String inLowerCase(Class<?> owner, String name) {
    return ClassUtils.hasMethod(owner, "get" + StringUtils.capitalize(name))
            && !KotlinDetector.isKotlinType(owner)
        ? CAPITALS.matcher(name).replaceFirst(it -> it.group().toLowerCase(Locale.ROOT))
        : name;
  }
}
