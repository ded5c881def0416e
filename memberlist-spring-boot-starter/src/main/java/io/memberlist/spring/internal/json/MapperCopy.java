package io.memberlist.spring.internal.json;

import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.json.JsonMapper;

/**
 * A rebuilt mapper that uses the settings of its original. {@code rebuild()} alone has only those
 * of a builder's first {@code build()}, and would lose a later one, such as a mix-in that hides a
 * field. The class is not final, so that Spring can proxy it like the original.
 */
class MapperCopy extends JsonMapper {

  private static final long serialVersionUID = 1L;

  private final JsonMapper original;

  MapperCopy(JsonMapper original, JsonMapper.Builder rebuilt) {
    super(rebuilt.injectableValues(original.getInjectableValues()));
    this.original = original;
  }

  @Override
  public SerializationConfig serializationConfig() {
    return original.serializationConfig();
  }

  @Override
  public DeserializationConfig deserializationConfig() {
    return original.deserializationConfig();
  }

  /** {@code convertValue} and {@code updateValue} ask this instead of the configuration. */
  @Override
  public boolean isEnabled(DeserializationFeature feature) {
    return original.isEnabled(feature);
  }
}
