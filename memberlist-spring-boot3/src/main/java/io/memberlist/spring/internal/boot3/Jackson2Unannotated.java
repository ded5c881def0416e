package io.memberlist.spring.internal.boot3;

import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedWithParams;
import com.fasterxml.jackson.databind.introspect.AnnotationIntrospectorPair;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Ignores what {@code @JsonSerialize} says about the values of some types. */
final class Jackson2Unannotated extends AnnotationIntrospectorPair {
  private static final long serialVersionUID = 1L;

  private final transient Predicate<Class<?>> ignored;

  Jackson2Unannotated(AnnotationIntrospector own, Predicate<Class<?>> ignored) {
    super(own, AnnotationIntrospector.nopInstance());
    this.ignored = ignored;
  }

  private boolean ignores(Annotated at) {
    var content = at.getType() == null ? null : at.getType().getContentType();
    return ignored.test(content != null ? content.getRawClass() : at.getRawType());
  }

  @Override
  public @Nullable Object findSerializer(Annotated at) {
    return ignores(at) ? null : super.findSerializer(at);
  }

  @Override
  public @Nullable Object findKeySerializer(Annotated at) {
    return ignores(at) ? null : super.findKeySerializer(at);
  }

  @Override
  public @Nullable Object findContentSerializer(Annotated at) {
    return ignores(at) ? null : super.findContentSerializer(at);
  }

  @Override
  public @Nullable Object findSerializationConverter(Annotated at) {
    return ignores(at) ? null : super.findSerializationConverter(at);
  }

  @Override
  public @Nullable Object findSerializationContentConverter(AnnotatedMember at) {
    return ignores(at) ? null : super.findSerializationContentConverter(at);
  }

  @Override
  public JavaType refineSerializationType(MapperConfig<?> config, Annotated at, JavaType declared)
      throws JsonMappingException {
    return ignores(at) ? declared : super.refineSerializationType(config, at, declared);
  }

  @Override
  public @Nullable Object findDeserializer(Annotated at) {
    boolean setter = at instanceof AnnotatedWithParams method && method.getParameterCount() == 1;
    var type = setter ? ((AnnotatedWithParams) at).getRawParameterType(0) : at.getRawType();
    return ignored.test(type) ? null : super.findDeserializer(at);
  }
}
