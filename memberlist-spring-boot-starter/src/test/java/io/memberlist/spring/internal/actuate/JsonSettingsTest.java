package io.memberlist.spring.internal.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Keyring;
import io.memberlist.cluster.keys.KeyRotation;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.internal.actuate.OperationDescriptors.Members;
import io.memberlist.spring.test.Peers;
import io.memberlist.spring.test.TestApplication;
import io.memberlist.spring.test.TestApplication.Response;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.BasicPolymorphicTypeValidator;

/**
 * Crosses the endpoint's operations with the application's JSON settings. The twin has default
 * settings and no isolated mapper, so its answers are the usual ones.
 */
@Tag("boot")
@Tag("sockets")
class JsonSettingsTest {

  private static final String ROOT = "/actuator/memberlist";
  private static final String OLD_KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";
  private static final String NEW_KEY = "ZmVkY2JhOTg3NjU0MzIxMA==";
  private static final boolean BOOT_3 = SpringBootVersion.getVersion().startsWith("3.");
  private static final String NOT_ISOLATED =
      "management.endpoints.jackson.isolated-%s-mapper=false".formatted(BOOT_3 ? "object" : "json");

  /** The status, the method and the path, in an order in which each has that status. */
  private static final String OPERATIONS =
      """
      200 GET
      200 GET /members
      200 GET /members?state=dead
      400 GET /members?state=asleep
      200 GET /members/a
      404 GET /members/nobody
      200 GET /keys
      200 GET /config
      200 GET /events
      200 GET /prometheus
      200 GET /instances
      200 GET /advice
      200 GET /owners/tenant
      404 GET /nothing
      405 POST
      200 POST /jobs/quick
      202 POST /jobs/slow?timeout=1ms
      200 POST /tags/colour?value=blue
      400 POST /tags/colour
      204 DELETE /tags/colour
      404 DELETE /tags/colour
      200 POST /keys?key={new key}
      200 POST /keys/{old fingerprint}
      409 DELETE /keys/{old fingerprint}
      200 DELETE /cluster-keys/0123456789abcdef
      200 POST /cluster-keys?key={new key}
      204 DELETE /keys/{old fingerprint}
      409 POST /sync
      409 POST /start
      502 POST /join?seeds={stranger}
      200 POST /join?seeds={peer}
      204 POST /sync
      409 POST /cluster-keys?key={new key}
      409 DELETE /members/peer
      400 POST /leave?timeout=soon
      200 POST /leave
      409 POST /sync?left
      503 GET /prometheus?left
      200 POST /start?left
      """;

  enum Setting {
    SNAKE_CASE("spring.jackson.property-naming-strategy=SNAKE_CASE"),
    NON_EMPTY("spring.jackson.default-property-inclusion=non_empty"),
    NUMBERS_AS_STRINGS(
        "spring.jackson.%s.write-numbers-as-strings=true"
            .formatted(BOOT_3 ? "generator" : "json.write")),
    WRAPPED_ROOT("spring.jackson.serialization.wrap-root-value=true"),
    DEFAULT_TYPING("shop.default-typing=true");

    final String property;

    Setting(String property) {
      this.property = property;
    }
  }

  record Order(long orderId, List<String> items) {}

  @RestController
  @EnableScheduling
  static class Shop {

    private final Semaphore slowMayEnd = new Semaphore(0);

    @Bean
    @ConditionalOnProperty("shop.default-typing")
    static BeanPostProcessor defaultTyping() {
      return new BeanPostProcessor() {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
          if (bean instanceof JsonMapper mapper) {
            var types = BasicPolymorphicTypeValidator.builder().allowIfSubType("java.").build();
            return mapper.rebuild().activateDefaultTyping(types).build();
          }
          if (name.equals("jacksonObjectMapper")) { // Jackson 2, which only Spring Boot 3.5 brings
            ReflectionTestUtils.invokeMethod(bean, "enableDefaultTyping");
          }
          return bean;
        }
      };
    }

    @GetMapping("/order")
    public Order order() {
      return new Order(1, List.of());
    }

    @Scheduled(cron = "0 0 2 29 2 *")
    @RunOnCoordinator(name = "quick")
    public void quick() {}

    @Scheduled(cron = "0 0 2 29 2 *")
    @RunOnCoordinator(name = "slow")
    public void slow() throws InterruptedException {
      slowMayEnd.acquire();
    }

    public void endSlow() {
      slowMayEnd.release();
    }
  }

  private static String usualOrder;
  private static Map<String, String> usualAnswers;

  @BeforeAll
  static void askTheTwin() {
    try (var twin = start(NOT_ISOLATED)) {
      usualOrder = twin.get("/order").text();
      usualAnswers = answers(twin);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aSettingChangesNoAnswer(Setting setting) {
    assertUsualAnswers(setting.property);
  }

  @Test
  void allSettingsChangeNoAnswerOnWebFlux() {
    assertUsualAnswers(
        Stream.concat(
                Arrays.stream(Setting.values()).map(setting -> setting.property),
                Stream.of("spring.main.web-application-type=reactive"))
            .toArray(String[]::new));
  }

  @Test
  void withoutTheIsolatedMapperTheSettingsApplyAgain() {
    try (var application = start(NOT_ISOLATED, Setting.SNAKE_CASE.property)) {
      assertThat(application.get(ROOT).text()).contains("\"health_score\"");

      var endpoint = application.context().getBean(MemberlistEndpoint.class);
      var web = application.context().getBean(MemberlistEndpointWebExtension.class);
      assertThat(web.section("members", null).getBody()).isInstanceOf(Members.class);
      for (var section : List.of("keys", "advice", "prometheus")) {
        assertThat(web.section(section, null).getBody())
            .as("what a caller in Java gets")
            .isEqualTo(endpoint.section(section, null));
      }
    }
  }

  private static void assertUsualAnswers(String... properties) {
    try (var application = start(properties)) {
      assertThat(application.get("/order").text()).as("its own answer").isNotEqualTo(usualOrder);
      assertThat(answers(application)).containsExactlyInAnyOrderEntriesOf(usualAnswers);
    }
  }

  private static TestApplication start(String... properties) {
    var all = new ArrayList<>(List.of(properties));
    all.addAll(
        List.of(
            "memberlist.name=a",
            "spring.application.name=shop",
            "memberlist.secret-key=" + OLD_KEY,
            "memberlist.encryption.rotation.enabled=true",
            "memberlist.coordinator.settle-time=0",
            "management.endpoint.memberlist.access=unrestricted"));
    return TestApplication.startLean(List.of(Shop.class), all.toArray(String[]::new));
  }

  private static Map<String, String> answers(TestApplication application) {
    await().until(() -> application.post(ROOT + "/jobs/quick", "").status() == 200);
    await().until(() -> application.get(ROOT + "/events").text().contains("StartedEvent"));
    var answers = new LinkedHashMap<String, String>();
    try (var peers = new Peers()) {
      var peer = peers.start("peer", config -> config.secretKey(Keyring.parseKey(NEW_KEY)));
      var stranger = peers.start("stranger", config -> config.label("other"));
      for (var operation : OPERATIONS.lines().toList()) {
        var words =
            (operation + " ")
                .replace("{new key}", NEW_KEY)
                .replace("{old fingerprint}", KeyRotation.fingerprint(Keyring.parseKey(OLD_KEY)))
                .replace("{peer}", peer.localNode().addressText())
                .replace("{stranger}", stranger.localNode().addressText())
                .split(" ", -1);
        var answer = send(application, words[1], ROOT + words[2]);
        assertThat(answer.status()).as("%s: %s", operation, answer).hasToString(words[0]);
        answers.put(operation, withoutWhatVaries(answer.text()));
        if (answer.status() == 202) {
          application.context().getBean(Shop.class).endSlow();
        }
      }
    }
    return answers;
  }

  /** Arguments go in the query, because Spring Boot reads a body with the application's mapper. */
  private static Response send(TestApplication application, String method, String path) {
    return switch (method) {
      case "GET" -> application.get(path);
      case "POST" -> application.post(path, "");
      default -> application.delete(path);
    };
  }

  /**
   * Hides times, ports, lives, the words of a failed join and all events but the oldest. It also
   * hides a job's instance, which gives up its jobs for a moment whenever the JVM has stalled.
   */
  private static String withoutWhatVaries(String json) {
    return json.replaceAll(
            "(\"base64\":|\"boot.life\":|\"failures\":\\{\"[^\"]*\":)\"(\\\\.|[^\"\\\\])*\"",
            "$1\"\"")
        .replaceAll("\\{\"sequence\".*(?=\\{\"sequence\")", "")
        .replaceAll("(\"schedule\":\"[^\"]*\"),\"instance\":\"a\"", "$1")
        .replaceAll("\\d[\\d.]*", "0");
  }
}
