package io.memberlist.spring.internal.json;

import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.json.JsonMapper;

/**
 * A rebuilt mapper that uses its original's configuration. {@code rebuild()} alone restores only
 * the settings at the builder's first {@code build()}, and would lose later ones, such as a mix-in
 * that hides a field. Not final, so that Spring can proxy it.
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

  /**
   * Asks the original mapper, because {@code convertValue} and {@code updateValue} call this
   * instead of {@link #deserializationConfig}.
   */
  @Override
  public boolean isEnabled(DeserializationFeature feature) {
    return original.isEnabled(feature);
  }
}
