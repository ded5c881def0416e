package io.memberlist.spring.internal.codec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.util.ReflectionTestUtils.invokeMethod;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonProperty.Access;
import example.unreadable.BesideAnUnreadableAnnotation;
import io.memberlist.spring.test.Mappers;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.core.OverridingClassLoader;

/** The record codec leaves out the components that Jackson would leave out. */
class HiddenComponentsTest {

  private static final String SECRET = "swordfish";

  private final RecordClusterEventCodec codec = new RecordClusterEventCodec();

  record Plain(String name, String password) {}

  record Ignored(String name, @JsonIgnore String password) {}

  record WriteOnly(String name, @JsonProperty(access = Access.WRITE_ONLY) String password) {}

  @JsonIgnoreProperties("password")
  record Listed(String name, String password) {}

  @JsonIgnoreProperties("pass_word")
  record ListedByItsJsonName(String name, @JsonProperty("pass_word") String password) {}

  @JsonIncludeProperties("name")
  record NotIncluded(String name, String password) {}

  record OnTheAccessor(String name, String password) {
    @JsonIgnore
    @Override
    public String password() {
      return password;
    }
  }

  record BesideAnAccessor(String name, @JsonIgnore String password) {
    @Override
    public String password() {
      return password;
    }
  }

  interface IgnoresTheMethod {
    @JsonIgnore
    String password();
  }

  record InheritsFromAMethod(String name, String password) implements IgnoresTheMethod {}

  @JsonIgnoreProperties("password")
  interface ListsTheName {}

  record InheritsTheList(String name, String password) implements ListsTheName {}

  @Retention(RetentionPolicy.RUNTIME)
  @JacksonAnnotationsInside
  @JsonIgnore
  @interface Secret {}

  record Bundled(String name, @Secret String password) {}

  @JsonIgnoreType
  record Password(String text) {}

  record OfAnIgnoredType(String name, Password password) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Tolerant(@JsonProperty("full_name") String name, String password) {
    @JsonIgnore
    public boolean isEmpty() {
      return false;
    }
  }

  record SwitchedOff(String name, @JsonIgnore(false) String password) {}

  record ReadOnly(String name, @JsonProperty(access = Access.READ_ONLY) String password) {}

  @JsonIgnoreProperties(value = "password", allowGetters = true)
  record AllowsGetters(String name, String password) {}

  @JsonIncludeProperties({"name", "pass_word"})
  record AllIncluded(String name, @JsonProperty("pass_word") String password) {}

  static Stream<Record> hiding() {
    return Stream.of(
        new Ignored("ada", SECRET),
        new WriteOnly("ada", SECRET),
        new Bundled("ada", SECRET),
        new Listed("ada", SECRET),
        new ListedByItsJsonName("ada", SECRET),
        new NotIncluded("ada", SECRET),
        new OnTheAccessor("ada", SECRET),
        new BesideAnAccessor("ada", SECRET),
        new InheritsFromAMethod("ada", SECRET),
        new InheritsTheList("ada", SECRET),
        new OfAnIgnoredType("ada", new Password(SECRET)),
        new BesideAnUnreadableAnnotation("ada", SECRET));
  }

  static Stream<Record> hidingNothing() {
    return Stream.of(
        new Plain("ada", SECRET),
        new Tolerant("ada", SECRET),
        new SwitchedOff("ada", SECRET),
        new ReadOnly("ada", SECRET),
        new AllowsGetters("ada", SECRET),
        new AllIncluded("ada", SECRET));
  }

  @ParameterizedTest
  @MethodSource("hiding")
  void aComponentThatJacksonHidesIsNotWritten(Record value) {
    assertThat(json(value)).doesNotContain(SECRET);

    assertThat(codec.write(value)).isEqualTo(codec.write(new Plain("ada", null)));
  }

  @JsonIgnoreProperties("password_hash")
  record InSnakeCase(String name, String passwordHash) {}

  @Test
  void aNameThatANamingStrategyMakesIsHiddenToo() {
    assertThat(codec.read(codec.write(new InSnakeCase("ada", SECRET)), InSnakeCase.class))
        .isEqualTo(new InSnakeCase("ada", null));
  }

  @ParameterizedTest
  @MethodSource("hidingNothing")
  void otherAnnotationsHideNothing(Record value) {
    assertThat(json(value)).contains("ada", SECRET);

    assertThat(codec.read(codec.write(value), value.getClass())).isEqualTo(value);
  }

  record Outer(List<Ignored> all) {}

  record HidesWithin(@JsonIgnoreProperties("password") List<Plain> all) {}

  static Stream<Object> containers() {
    var user = new Ignored("ada", SECRET);
    return Stream.of(
        List.of(user),
        Set.of(user),
        Map.of("ada", user),
        Optional.of(user),
        List.<Ignored[]>of(new Ignored[] {user}),
        new Outer(List.of(user)),
        new HidesWithin(List.of(new Plain("ada", SECRET))));
  }

  @ParameterizedTest
  @MethodSource("containers")
  void soItIsInARecordInsideAnotherValue(Object value) {
    assertThat(codec.write(value)).asString(ISO_8859_1).contains("ada").doesNotContain(SECRET);
  }

  @Test
  void aRecordIsSentWhenJacksonsAnnotationsAreMissing() throws Exception {
    try (var withoutJackson = new FilteredClassLoader("com.fasterxml", "tools.jackson")) {
      var loader =
          new OverridingClassLoader(withoutJackson) {
            @Override
            protected boolean isEligibleForOverriding(String name) {
              return name.startsWith("io.memberlist.");
            }
          };
      var bare = BeanUtils.instantiateClass(loader.loadClass(codec.getClass().getName()));
      var record = BeanUtils.getResolvableConstructor(loader.loadClass(WriteOnly.class.getName()));

      byte[] bytes = invokeMethod(bare, "write", BeanUtils.instantiateClass(record, "ada", SECRET));

      assertThat(bytes).isEqualTo(codec.write(new Plain("ada", SECRET)));
    }
  }

  private static String json(Object value) {
    return invokeMethod(Mappers.plain(), "writeValueAsString", value);
  }
}
