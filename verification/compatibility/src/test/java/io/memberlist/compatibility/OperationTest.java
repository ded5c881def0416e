package io.memberlist.compatibility;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.actuate.MemberlistEndpoint;
import io.memberlist.spring.internal.status.CacheStatus;
import io.memberlist.spring.internal.status.FeatureStatus;
import io.memberlist.spring.internal.status.JobStatus;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Dashboards, alerts and scripts that watch an application of a released version still do. */
class OperationTest {

  private static final JsonMapper JSON = new JsonMapper();
  private static ConfigurableApplicationContext application;
  private static Map<String, Set<String>> answers;

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {
    @Bean
    MeterRegistry meters() {
      return new SimpleMeterRegistry();
    }

    /** Fills the lists of the view of all instances, whose fields no type declares. */
    @Bean
    FeatureStatus aFailedJobAndAClearedCache() {
      return new FeatureStatus() {
        @Override
        public List<JobStatus> jobs() {
          var run = new JobStatus.Run("a", Instant.now(), Duration.ZERO, "Failure");
          return List.of(new JobStatus("report", "cron 0 0 2 * * *", "a", run));
        }

        @Override
        public List<CacheStatus> sharedCaches() {
          var clear = new CacheStatus.Clear(Instant.now(), "gap", "b has failed");
          return List.of(new CacheStatus("prices", List.of(clear)));
        }
      };
    }
  }

  @BeforeAll
  static void start() {
    application =
        new SpringApplicationBuilder(Application.class)
            .web(WebApplicationType.NONE)
            .run(
                "--memberlist.name=a",
                "--memberlist.bind-addr=127.0.0.1",
                "--memberlist.bind-port=0",
                "--memberlist.tags.colour=blue",
                "--memberlist.leave.propagation-delay=0",
                "--memberlist.secret-key=AAECAwQFBgcICQoLDA0ODw==",
                "--management.endpoints.jmx.exposure.include=memberlist",
                "--spring.jmx.enabled=true",
                "--spring.main.banner-mode=off");
    answers = answers();
  }

  @AfterAll
  static void end() {
    application.close();
  }

  @Test
  void everyMeterKeepsItsNameAndTags() throws IOException {
    var today = new TreeMap<String, Set<String>>();
    for (var meter : application.getBean(MeterRegistry.class).getMeters()) {
      var id = meter.getId();
      if (id.getName().startsWith("memberlist")) {
        today.computeIfAbsent(id.getName(), name -> new TreeSet<>()).addAll(details(id));
      }
    }

    Released.read("meters.txt", today).assertAllIn(today);
  }

  private static Set<String> details(Meter.Id id) {
    var tags = id.getTags().stream().map(OperationTest::tag).collect(Collectors.toSet());
    tags.add("type " + id.getType());
    return tags;
  }

  private static String tag(Tag tag) {
    return "tag " + tag.getKey() + "=" + tag.getValue();
  }

  @Test
  void everyRequestIsAnsweredWithTheSameFields() throws IOException {
    Released.read("endpoint.txt", answers).assertAllIn(answers);
  }

  /** Makes every request; some meters are there only afterwards. */
  private static Map<String, Set<String>> answers() {
    var endpoint = application.getBean(MemberlistEndpoint.class);
    var own = application.getBean(Memberlist.class).localNode().addressText();
    var today = new TreeMap<String, Set<String>>();
    today.put("GET /", fields(endpoint.memberlist()));
    for (var section : List.of("members", "keys", "config", "events")) {
      today.put("GET /" + section, fields(endpoint.section(section, null)));
    }
    today.put("GET /instances", fieldsIn(endpoint.section("instances", null)));
    today.put("GET /owner/KEY", fieldsIn(endpoint.owner("tenant")));
    today.put("GET /members/NAME", fields(endpoint.entry("members", "a")));
    today.put("POST /tags/NAME", fields(endpoint.change("tags", new String[] {"colour"}, "red")));
    today.put("DELETE /tags/NAME", fields(endpoint.remove("tags", "colour")));
    var key = operate(endpoint, "keys", null, "EBESExQVFhcYGRobHB0eHw==");
    today.put("POST /keys", fields(key));
    var fingerprint = JSON.valueToTree(key).findValuesAsString("fingerprint").get(1);
    today.put(
        "POST /keys/FINGERPRINT",
        fields(endpoint.change("keys", new String[] {fingerprint}, null)));
    today.put("POST /join", fields(operate(endpoint, "join", own, null)));
    today.put("POST /leave", fields(operate(endpoint, "leave", null, null)));
    today.put("POST /start", fields(operate(endpoint, "start", null, null)));
    return today;
  }

  private static @Nullable Object operate(
      MemberlistEndpoint endpoint, String name, @Nullable String seeds, @Nullable String key) {
    return endpoint.operate(name, seeds, Duration.ofSeconds(5), key, false);
  }

  /** All that an answer of this type can have, whatever this one has. */
  private static Set<String> fields(@Nullable Object answer) {
    return answer == null ? Set.of() : fieldsIn(example(answer.getClass()));
  }

  private static Set<String> fieldsIn(Object answer) {
    var fields = new TreeSet<String>();
    add("", JSON.valueToTree(answer), fields);
    return fields;
  }

  private static void add(String path, JsonNode value, Set<String> fields) {
    if (value.isArray()) {
      value.forEach(element -> add(path + "[]", element, fields));
    } else if (value.isObject()) {
      value
          .properties()
          .forEach(field -> add(path + "/" + field.getKey(), field.getValue(), fields));
    } else {
      fields.add(path + " " + value.getNodeType());
    }
  }

  private static Object example(Type type) {
    if (type instanceof ParameterizedType generic) {
      var content = generic.getActualTypeArguments();
      return generic.getRawType() == List.class
          ? List.of(example(content[0]))
          : Map.of("*", example(content[1]));
    }
    var raw = (Class<?>) type;
    if (raw.isRecord()) {
      return record(raw);
    }
    if (raw == boolean.class || raw == Boolean.class) {
      return true;
    }
    return raw == String.class || raw == Object.class ? "text" : 1;
  }

  private static Object record(Class<?> type) {
    var parts = type.getRecordComponents();
    var types = Arrays.stream(parts).map(RecordComponent::getType).toArray(Class<?>[]::new);
    var values = Arrays.stream(parts).map(part -> example(part.getGenericType())).toArray();
    try {
      return type.getDeclaredConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new AssertionError("no example of " + type, e);
    }
  }
}
