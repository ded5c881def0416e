package io.memberlist.spring.test;

import static org.springframework.test.util.ReflectionTestUtils.getField;
import static org.springframework.test.util.ReflectionTestUtils.invokeMethod;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.SpringBootVersion;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * Mappers as an application creates them, of the Jackson that this Spring Boot uses. Jackson 2 is
 * called by reflection, because it is missing beside Spring Boot 4.
 */
public final class Mappers {

  private static final boolean JACKSON_2 = SpringBootVersion.getVersion().startsWith("3.");

  private Mappers() {}

  /** One without any module. */
  public static Object plain() {
    return JACKSON_2 ? create("ObjectMapper") : new JsonMapper();
  }

  /** One with a mix-in. */
  public static Object withMixIn(Class<?> target, Class<?> mixIn) {
    return JACKSON_2
        ? invokeMethod(plain(), "addMixIn", target, mixIn)
        : JsonMapper.builder().addMixIn(target, mixIn).build();
  }

  /** One with a serializer that writes the type's {@code toString}, and then all found modules. */
  public static Object withSerializer(Class<?> target) {
    if (!JACKSON_2) {
      var module = new SimpleModule().addSerializer(target, ToStringSerializer.instance);
      return JsonMapper.builder().addModule(module).findAndAddModules().build();
    }
    var module = create("module.SimpleModule");
    invokeMethod(module, "addSerializer", target, create("ser.std.ToStringSerializer"));
    Object mapper = invokeMethod(plain(), "registerModule", module);
    return invokeMethod(mapper, "findAndRegisterModules");
  }

  /** One that reads private fields, and goes on after an object that has none. */
  public static Object readingFields(Visibility getters, boolean annotations) {
    if (!JACKSON_2) {
      return JsonMapper.builder()
          .changeDefaultVisibility(
              all -> all.withFieldVisibility(Visibility.ANY).withGetterVisibility(getters))
          .configure(MapperFeature.USE_ANNOTATIONS, annotations)
          .build();
    }
    Object mapper = invokeMethod(plain(), "findAndRegisterModules");
    invokeMethod(mapper, "setVisibility", PropertyAccessor.FIELD, Visibility.ANY);
    invokeMethod(mapper, "setVisibility", PropertyAccessor.GETTER, getters);
    invokeMethod(
        mapper, "configure", getField(type("SerializationFeature"), "FAIL_ON_EMPTY_BEANS"), false);
    return invokeMethod(
        mapper, "configure", getField(type("MapperFeature"), "USE_ANNOTATIONS"), annotations);
  }

  private static Object create(String name) {
    return BeanUtils.instantiateClass(type(name));
  }

  private static Class<?> type(String name) {
    return ClassUtils.resolveClassName("com.fasterxml.jackson.databind." + name, null);
  }
}
