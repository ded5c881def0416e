package io.memberlist.compatibility;

import static org.awaitility.Awaitility.await;

import io.memberlist.Memberlist;
import io.memberlist.spring.internal.actuate.MemberlistEndpoint;
import io.memberlist.spring.internal.actuate.OperationDescriptors;
import io.memberlist.spring.request.ClusterRequests;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Dashboards, alerts and scripts that watch an application of the release still do. */
class OperationTest {

  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final JsonMapper JSON = new JsonMapper();
  private static final Map<String, Set<String>> ANSWERS = new TreeMap<>();
  private static ConfigurableApplicationContext application;
  private static MemberlistEndpoint endpoint;

  @BeforeAll
  static void start() {
    application = EveryFeature.start("a");
    endpoint = application.getBean(MemberlistEndpoint.class);
    askAlone();
    askWithASecondInstance();
    operate();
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
    Released.read("endpoint.txt", ANSWERS).assertAllIn(ANSWERS);
  }

  private static void askAlone() {
    note("GET /", fields(endpoint.memberlist()));
    for (var section : List.of("members", "keys", "config", "events")) {
      note("GET /" + section, fields(endpoint.section(section, null)));
    }
    note("GET /members/NAME", fields(endpoint.entry("members", "a")));
    note("GET /prometheus", fieldsIn(endpoint.section("prometheus", null)));
    awaitField("GET /owners/KEY", "/shards[]/owner", () -> endpoint.owner("tenant"));
    awaitField(
        "POST /jobs/NAME",
        "/exceptionType",
        () -> endpoint.change("jobs", new String[] {"billing"}, null));
    application.getBean(ClusterRequests.class).askAll(new EveryFeature.Greeting()).join();
  }

  /** The second instance has another setting, fails, and is replaced. */
  private static void askWithASecondInstance() {
    try (var second = EveryFeature.start("b", "memberlist.health.min-members=3")) {
      awaitField("GET /instances", "/settings[]/name", OperationTest::instances);
      awaitField("GET /advice", "/advice[]/names[]", () -> endpoint.section("advice", null));
      note("POST /sync", fields(operate("sync", null, null)));
      second.getBean(Memberlist.class).shutdown();
      await().atMost(LIMIT).until(() -> !node().missing().isEmpty());
    }
    note("GET /instances", fieldsIn(instances()));
    var replacement = EveryFeature.start("c");
    try (replacement) {
      awaitField("GET /instances", "/replaced[]/replacedBy", OperationTest::instances);
    }
    note("DELETE /members/NAME", fields(endpoint.remove("members", "b")));
  }

  /** Some meters exist only after these operations. */
  private static void operate() {
    note("POST /tags/NAME", fields(endpoint.change("tags", new String[] {"colour"}, "red")));
    note("DELETE /tags/NAME", fields(endpoint.remove("tags", "colour")));

    var added = operate("keys", null, "EBESExQVFhcYGRobHB0eHw==");
    note("POST /keys", fields(added));
    var keys = JSON.valueToTree(added).findValuesAsString("fingerprint");
    note(
        "POST /keys/FINGERPRINT",
        fields(endpoint.change("keys", new String[] {keys.get(1)}, null)));
    note("DELETE /keys/FINGERPRINT", fields(endpoint.remove("keys", keys.get(0))));
    note("POST /cluster-keys", fields(operate("cluster-keys", null, "ICEiIyQlJicoKSorLC0uLw==")));
    note("DELETE /cluster-keys/FINGERPRINT", fields(endpoint.remove("cluster-keys", keys.get(1))));
    note("a failed request", fieldsIn(example(OperationDescriptors.Failure.class)));
    note("a refused change of keys", fieldsIn(example(OperationDescriptors.Obstacles.class)));

    note("POST /join", fields(operate("join", node().localNode().addressText(), null)));
    note("POST /leave", fields(operate("leave", null, null)));
    note("POST /start", fields(operate("start", null, null)));
    node().shutdown();
    note("GET /instances", fieldsIn(instances()));
  }

  private static Memberlist node() {
    return application.getBean(Memberlist.class);
  }

  private static Object instances() {
    return endpoint.section("instances", null);
  }

  private static void note(String request, Set<String> fields) {
    ANSWERS.computeIfAbsent(request, name -> new TreeSet<>()).addAll(fields);
  }

  /** Repeats a request until its answer has the text field, and notes that answer. */
  private static void awaitField(String request, String field, Callable<Object> answer) {
    note(
        request,
        await(request + " with " + field)
            .atMost(LIMIT)
            .ignoreExceptions()
            .until(() -> fieldsIn(answer.call()), fields -> fields.contains(field + " STRING")));
  }

  private static @Nullable Object operate(
      String name, @Nullable String seeds, @Nullable String key) {
    return endpoint.operate(name, seeds, Duration.ofSeconds(5), key, null);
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
