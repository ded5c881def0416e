package io.memberlist.spring.test;

import static org.springframework.test.util.ReflectionTestUtils.invokeMethod;

import org.springframework.beans.BeanUtils;
import org.springframework.boot.SpringBootVersion;
import org.springframework.util.ClassUtils;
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

  private static Object create(String name) {
    return BeanUtils.instantiateClass(
        ClassUtils.resolveClassName("com.fasterxml.jackson.databind." + name, null));
  }
}
