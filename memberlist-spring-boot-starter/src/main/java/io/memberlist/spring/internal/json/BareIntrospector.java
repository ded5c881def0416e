package io.memberlist.spring.internal.json;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.memberlist.spring.internal.spi.CompleteAnnotations;
import io.memberlist.spring.internal.spi.JsonMapping;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.introspect.AnnotationIntrospectorPair;

/**
 * Makes a mapping {@linkplain JsonMapping#bare bare}: it ignores the formats and deserializers of
 * simple fields. {@link MaskedProperty} sees to their serializers, which may also hide them.
 */
final class BareIntrospector extends AnnotationIntrospectorPair {
  private static final long serialVersionUID = 1L;

  BareIntrospector(AnnotationIntrospector own) {
    super(own, AnnotationIntrospector.nopInstance());
  }

  private static boolean isSimple(Annotated at) {
    return at instanceof AnnotatedMember
        && MaskedProperty.isSimple(
            at instanceof AnnotatedMethod setter && setter.getParameterCount() == 1
                ? setter.getParameterType(0)
                : at.getType());
  }

  @Override
  public @Nullable Object findDeserializer(MapperConfig<?> config, Annotated at) {
    return isSimple(at) ? null : super.findDeserializer(config, at);
  }

  @Override
  public @Nullable Object findKeyDeserializer(MapperConfig<?> config, Annotated at) {
    return isSimple(at) ? null : super.findKeyDeserializer(config, at);
  }

  @Override
  public @Nullable Object findContentDeserializer(MapperConfig<?> config, Annotated at) {
    return isSimple(at) ? null : super.findContentDeserializer(config, at);
  }

  @Override
  public @Nullable Object findDeserializationConverter(MapperConfig<?> config, Annotated at) {
    return isSimple(at) ? null : super.findDeserializationConverter(config, at);
  }

  @Override
  public JsonFormat.@Nullable Value findFormat(MapperConfig<?> config, Annotated at) {
    return isSimple(at) ? null : super.findFormat(config, at);
  }

  @Override
  public @Nullable String findImplicitPropertyName(MapperConfig<?> config, AnnotatedMember at) {
    var given = super.findImplicitPropertyName(config, at);
    var name = given == null && at instanceof AnnotatedField ? at.getName() : given;
    return CompleteAnnotations.asItsGetter(at.getDeclaringClass(), at.getRawType(), name);
  }
}
