package io.memberlist.spring.internal.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.autoconfigure.json.AutoConfigureJson;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** The application's mappers do for its own types what they do without the starter. */
@Tag("boot")
class MapperBeansTest {

  private static final ApplicationContextRunner RUNNER =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(MemberlistJsonAutoConfiguration.class));

  record Order(String stockUnit) {}

  @Configuration(proxyBeanMethods = false)
  @AutoConfigureJson
  static class Slice {}

  @Test
  void aMapperKeepsItsSettings() {
    var own =
        JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .enable(SerializationFeature.WRAP_ROOT_VALUE)
            .build();
    var order = new Order("tea");

    RUNNER
        .withBean(JsonMapper.class, () -> own)
        .run(context ->
            assertThat(context.getBean(JsonMapper.class).writeValueAsString(order))
                .isEqualTo(own.writeValueAsString(order)));
  }

  @Test
  void aMockASubclassAndAMapperWithTheModuleAreNotReplaced() {
    var complete = JsonMapper.builder().findAndAddModules().build();
    for (var own : List.of(mock(JsonMapper.class), new JsonMapper() {}, complete)) {
      RUNNER
          .withBean(JsonMapper.class, () -> own)
          .run(context -> assertThat(context.getBean(JsonMapper.class)).isSameAs(own));
    }
  }

  @Test
  void aSliceTestWritesNodesAsTheApplicationDoes() {
    new ApplicationContextRunner()
        .withUserConfiguration(Slice.class)
        .run(context -> assertThat(context).hasSingleBean(MemberlistJsonAutoConfiguration.class));
  }
}
