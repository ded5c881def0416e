package io.memberlist.spring.internal.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import com.fasterxml.jackson.annotation.JacksonInject;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import io.memberlist.Node;
import io.memberlist.spring.test.TestApplication;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.InjectableValues;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/** The starter's copy of a mapper bean treats the application's types as the original does. */
@Tag("boot")
@Tag("sockets")
class MapperTwinsTest {

  private static final User ANN = new User("Ann", "secret", 0.5, null);

  record User(String firstName, String password, Object credit, String note) {}

  record Tenant(@JacksonInject("id") String id) {}

  @JsonIgnoreProperties("password")
  interface WithoutPassword {}

  static Stream<Named<UnaryOperator<JsonMapper.Builder>>> settings() {
    var module = new SimpleModule().addSerializer(User.class, ToStringSerializer.instance);
    return Stream.of(
        named("mix-in", b -> b.addMixIn(User.class, WithoutPassword.class)),
        named("naming", b -> b.propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)),
        named(
            "inclusion",
            b -> b.changeDefaultPropertyInclusion(v -> v.withValueInclusion(Include.NON_NULL))),
        named("indentation", b -> b.enable(SerializationFeature.INDENT_OUTPUT)),
        named("root", b -> b.enable(SerializationFeature.WRAP_ROOT_VALUE)),
        named("strictness", b -> b.enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)),
        named("decimals", b -> b.enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)),
        named("case", b -> b.enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_PROPERTIES)),
        named("quotes", b -> b.enable(JsonReadFeature.ALLOW_SINGLE_QUOTES)),
        named("numbers", b -> b.enable(JsonWriteFeature.WRITE_NUMBERS_AS_STRINGS)),
        named("injection", b -> b.injectableValues(new InjectableValues.Std().addValue("id", "t"))),
        named("module", b -> b.addModule(module)));
  }

  private static JsonMapper.Builder usedBuilder() {
    var builder = JsonMapper.builder();
    builder.build();
    return builder;
  }

  @ParameterizedTest
  @MethodSource("settings")
  void aSettingOfAFreshOrUsedBuilderIsKept(UnaryOperator<JsonMapper.Builder> setting) {
    assertThat(results(setting.apply(JsonMapper.builder()).build()))
        .as("the setting has an effect")
        .isNotEqualTo(results(new JsonMapper()));
    for (var builder : List.of(JsonMapper.builder(), usedBuilder())) {
      var original = setting.apply(builder).build();
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(MemberlistJsonAutoConfiguration.class))
          .withBean(JsonMapper.class, () -> original)
          .run(context ->
              assertThat(results(context.getBean(JsonMapper.class))).isEqualTo(results(original)));
    }
  }

  private static List<Object> results(JsonMapper mapper) {
    var json = "{\"first_name\":\"Ann\",\"password\":\"secret\",\"credit\":0.5,\"NOTE\":\"x\"}";
    return Stream.<Supplier<Object>>of(
            () -> mapper.writeValueAsString(ANN),
            () -> mapper.writer().writeValueAsString(ANN),
            () -> mapper.valueToTree(ANN),
            () -> mapper.convertValue(ANN, Map.class),
            () -> mapper.readValue(json, User.class),
            () -> mapper.reader().forType(User.class).readValue(json),
            () -> mapper.readTree("{'a':1}"),
            () -> mapper.readValue("{}", Tenant.class),
            () -> mapper.isEnabled(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS))
        .map(MapperTwinsTest::resultOrFailure)
        .toList();
  }

  private static Object resultOrFailure(Supplier<Object> call) {
    try {
      return call.get();
    } catch (JacksonException e) {
      return e.getClass();
    }
  }

  static class OwnMapper {

    @Bean
    JsonMapper webMapper() {
      return usedBuilder().addMixIn(User.class, WithoutPassword.class).build();
    }
  }

  @Test
  void aNodeKeepsItsFormInTheApplicationsMapper() {
    try (var application = TestApplication.startLean(List.of(OwnMapper.class))) {
      var mapper = application.context().getBean(JsonMapper.class);
      var node = application.memberlist().localNode();
      var json = mapper.writeValueAsString(node);

      assertThat(json)
          .isEqualTo(JsonMapper.builder().findAndAddModules().build().writeValueAsString(node));
      assertThat(mapper.readValue(json, Node.class)).isEqualTo(node);
    }
  }
}
