package io.memberlist.spring.internal.json;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import io.memberlist.spring.internal.spi.FormattedValues;
import io.memberlist.spring.internal.spi.JsonMapping;
import io.memberlist.spring.internal.spi.NodeJson;
import io.memberlist.spring.internal.spi.UnreadableJsonException;
import java.io.OutputStream;
import java.lang.reflect.Member;
import java.lang.reflect.Type;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.introspect.MixInResolver;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.util.ClassUtil;

/** Reads and writes JSON with Jackson 3. {@code Jackson2Mapping} is its twin. */
public final class Jackson3Mapping implements JsonMapping {

  private final JsonMapper mapper;

  /** Kept for each type, because creating one costs a quarter of reading an event. */
  private final Map<Type, ObjectReader> readers = new ConcurrentHashMap<>();

  private final Map<Type, ObjectWriter> writers = new ConcurrentHashMap<>();

  private Jackson3Mapping(JsonMapper.Builder builder) {
    mapper =
        builder
            .addModule(new PayloadModule())
            .disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
            .disable(DateTimeFeature.WRITE_DATES_WITH_CONTEXT_TIME_ZONE)
            .enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID)
            .withConfigOverride(
                ZonedDateTime.class,
                zoned -> zoned.setFormat(FormattedValues.asText(zoned.getFormat())))
            .build();
  }

  /**
   * Returns the mapping that all applications have. It tolerates unknown and missing fields, so
   * that different versions of a type stay compatible.
   */
  public static JsonMapping standard() {
    return new Jackson3Mapping(
        JsonMapper.builder()
            .findAndAddModules()
            .addModule(new NodeModule()) // the thread's class loader may not find this module
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES));
  }

  @Override
  public JsonMapping ofApplication(BeanFactory beans) {
    var own = beans.getBeanProvider(JsonMapper.class).getIfUnique();
    return own == null ? this : new Jackson3Mapping(rebuild(own));
  }

  /** {@code rebuild()} alone loses what a builder was told after its first {@code build()}. */
  private static JsonMapper.Builder rebuild(JsonMapper mapper) {
    var config = mapper.serializationConfig();
    return mapper
        .rebuild()
        .mixInOverrides(new MixIns(config))
        .annotationIntrospector(config.getAnnotationIntrospector())
        .propertyNamingStrategy(config.getPropertyNamingStrategy())
        .filterProvider(config.getFilterProvider());
  }

  private record MixIns(SerializationConfig config) implements MixInResolver {

    @Override
    public @Nullable Class<?> findMixInClassFor(Class<?> type) {
      return config.findMixInClassFor(type);
    }

    @Override
    public boolean hasMixIns() {
      return config.hasMixIns();
    }

    @Override
    public MixInResolver snapshot() {
      return this;
    }
  }

  @Override
  public JsonMapping exact(JsonMapping standard) {
    var model = ((Jackson3Mapping) standard).mapper;
    var builder =
        rebuild(mapper)
            .addModule(new ExactModule(model))
            .enable(MapperFeature.DETECT_PARAMETER_NAMES)
            .changeDefaultPropertyInclusion(any -> JsonInclude.Value.empty());
    for (var feature : SerializationFeature.values()) {
      builder.configure(feature, model.isEnabled(feature));
    }
    for (var feature : DeserializationFeature.values()) {
      builder.configure(feature, model.isEnabled(feature));
    }
    return new Jackson3Mapping(builder);
  }

  @Override
  public List<JsonMapping> renamed() {
    return Stream.of(
            PropertyNamingStrategies.SNAKE_CASE,
            PropertyNamingStrategies.KEBAB_CASE,
            PropertyNamingStrategies.UPPER_CAMEL_CASE)
        .<JsonMapping>map(
            names -> new Jackson3Mapping(rebuild(mapper).propertyNamingStrategy(names)))
        .toList();
  }

  @Override
  public void write(Object value, Type type, OutputStream out) {
    writers
        .computeIfAbsent(type, any -> mapper.writerFor(mapper.constructType(type)))
        .writeValue(out, value);
  }

  @Override
  public int countNodes(Object value) {
    var counter = new AtomicInteger();
    var writer = mapper.writer().withAttribute(NodeJson.COUNTER, counter);
    writer.writeValue(OutputStream.nullOutputStream(), value);
    return counter.get();
  }

  @Override
  public Layout layout(Class<?> type) {
    var visitor = new JsonFormatVisitorWrapper.Base();
    mapper.acceptJsonFormatVisitor(type, visitor);
    var serializer = visitor.getContext().findValueSerializer(type);
    var config = mapper.serializationConfig();
    var members = new HashSet<Member>();
    var traits = new HashSet<Object>();
    traits.add(
        Arrays.asList(serializer.getClass(), config.getActiveView(), config.getFilterProvider()));
    config.getAnnotationIntrospector().allIntrospectors().forEach(i -> traits.add(i.getClass()));
    traits.add(
        Arrays.asList(config.findMixInClassFor(type), config.findMixInClassFor(Object.class)));
    for (var parent : ClassUtil.findRawSuperTypes(type, null, true)) {
      traits.add(Arrays.asList(parent, config.findMixInClassFor(parent)));
    }
    for (var properties = serializer.properties(); properties.hasNext(); ) {
      var each = properties.next();
      var member = each.getMember().getMember();
      var own = each instanceof BeanPropertyWriter writer ? writer.getSerializer() : null;
      boolean hidesByName =
          each.getAnnotation(JsonIgnoreProperties.class) != null
              || each.getAnnotation(JsonIncludeProperties.class) != null;
      members.add(member);
      traits.add(
          Arrays.asList(
              member,
              each.getClass(),
              own == null ? null : own.getClass(),
              hidesByName ? config.getPropertyNamingStrategy() : null));
    }
    return new Layout(members, traits);
  }

  @Override
  public @Nullable Object read(byte[] json, Type type) {
    try {
      var reader =
          readers.computeIfAbsent(type, any -> mapper.readerFor(mapper.constructType(type)));
      return reader.readValue(json);
    } catch (JacksonException e) {
      throw new UnreadableJsonException(
          e,
          e.getPath().stream()
              .map(step -> UnreadableJsonException.step(step.from(), step.getPropertyName())));
    }
  }
}
