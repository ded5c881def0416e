package io.memberlist.spring.internal.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.cluster.Ownership;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.internal.overview.Overview;
import io.memberlist.spring.test.TestApplication;
import jakarta.servlet.http.HttpSession;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

/** The view of all instances and the advice, in real applications. */
@Tag("boot")
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class OverviewEndpointTest {

  private static final String ENDPOINT = "/actuator/memberlist/";
  private static final String KEY = "memberlist.secret-key=MDEyMzQ1Njc4OWFiY2RlZg==";
  private static final String BLOCK = "now has several instances";

  /** Written for one instance. */
  @RestController
  @EnableScheduling
  @EnableCaching
  @EnableWebSocketMessageBroker
  static class Shop implements WebSocketMessageBrokerConfigurer {

    @Bean
    static CacheManager cacheManager() {
      return new CaffeineCacheManager();
    }

    @Override
    public void registerStompEndpoints(StompEndpointRegistry registry) {
      registry.addEndpoint("/stomp").withSockJS();
    }

    @GetMapping("/login")
    public String login(HttpSession session) {
      return session.getId();
    }
  }

  static class Work {

    @Scheduled(cron = "0 0 2 29 2 *")
    public void everywhere() {}

    @Scheduled(cron = "${off:-}")
    public void switchedOff() {}

    @Scheduled(cron = "0 0 2 29 2 *")
    @RunOnCoordinator
    public void once() {}

    @Cacheable("prices")
    public int price(String product) {
      return product.length();
    }
  }

  private static List<String> all(TestApplication application, String section, String field) {
    var list = application.get(ENDPOINT + section).json().get(section);
    return list.valueStream().map(each -> each.get(field).asString()).toList();
  }

  @Test
  void theViewHasTheInstancesOfThisApplicationAndNoAdviceForOneThatNeedsNone(CapturedOutput log) {
    try (var a =
        TestApplication.startLean("memberlist.name=a", "spring.application.name=shop", KEY)) {
      var seeds = "memberlist.join.seeds=" + a.seed();
      try (var b = second("b", "shop", KEY, seeds, "memberlist.probe-interval=2s");
          var other = second("c", "billing", KEY, seeds)) {
        b.context().getBean(Ownership.class).shards("mail", 4);
        await().until(() -> a.memberlist().numMembers() == other.memberlist().numMembers());

        await()
            .untilAsserted(() -> {
              assertThat(all(a, "instances", "answer")).containsExactly("ANSWERED", "ANSWERED");
              assertThat(a.get(ENDPOINT + "instances").json().get("settings").valueStream())
                  .map(setting -> setting.get("name").asString())
                  .containsExactly("memberlist.probe-interval", "shards of mail");
              assertThat(a.get(ENDPOINT + "owners/eu/t%C3%A4nant%2017").text())
                  .contains("\"key\":\"eu/tänant 17\"", "\"owner\":\"b\"");
            });
        assertThat(a.get(ENDPOINT + "owners?key=a%2F..%3Bb").text()).contains("\"key\":\"a/..;b\"");
        assertThat(a.get(ENDPOINT + "owners").status()).isEqualTo(400);
        assertThat(a.get(ENDPOINT + "owners/" + "k".repeat(1001)).status()).isEqualTo(400);
        assertThat(a.context().getBeanFactory().containsSingleton("memberlistNodeOwnership"))
            .isFalse();
        assertThat(all(a, "advice", "id")).isEmpty();
        assertThat(log).doesNotContain(BLOCK);
      }
    }
  }

  @Test
  void theSecondInstanceBringsTheAdviceOnce(CapturedOutput log) {
    try (var a = TestApplication.startLean(List.of(Shop.class, Work.class), "memberlist.name=a")) {
      assertThat(all(a, "advice", "id")).isEmpty();
      var seeds = "memberlist.join.seeds=" + a.seed();
      try (var b = second("b", "", seeds, "memberlist.advice.broker=false")) {
        await().until(() -> log.getAll().contains(BLOCK));

        assertThat(all(a, "advice", "id"))
            .containsSubsequence("sockjs", "scheduled", "broker")
            .doesNotContain("sessions");
        assertThat(log).contains("every instance: Work.everywhere.");
        assertThat(b.context().getBean(Overview.class).advice()).isEmpty();

        a.get("/login");
        a.get("/login");

        assertThat(all(a, "advice", "id")).contains("sessions");
        assertThat(log.getAll()).containsOnlyOnce("[sessions]").containsOnlyOnce("[sockjs]");
        assertThat(a.get(ENDPOINT + "instances").json().get("problems")).isEmpty();
        assertThat(a.get("/actuator/health").status()).isEqualTo(200);
        assertThat(log).as("the advice on unshared caches").contains("the data: prices.");
      }
    }
  }

  private static TestApplication second(String name, String application, String... properties) {
    var all = new ArrayList<>(List.of(properties));
    all.addAll(List.of("memberlist.name=" + name, "spring.application.name=" + application));
    return TestApplication.startWithoutWeb(List.of(), all.toArray(String[]::new));
  }
}
