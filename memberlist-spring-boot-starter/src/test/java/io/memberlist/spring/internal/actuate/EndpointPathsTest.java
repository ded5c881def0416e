package io.memberlist.spring.internal.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.NodeState;
import io.memberlist.spring.test.Peers;
import io.memberlist.spring.test.TestApplication;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Names behind a section, in an application of either kind. */
@ParameterizedClass
@ValueSource(strings = {"servlet", "reactive"})
@Tag("sockets")
record EndpointPathsTest(String kind) {

  private static final String ROOT = "/actuator/memberlist";
  private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";
  private static final String OTHER_KEY = "ZmVkY2JhOTg3NjU0MzIxMA==";

  private static TestApplication application;

  @BeforeParameterizedClassInvocation
  static void start(String kind) {
    application =
        TestApplication.startLean(
            "spring.main.web-application-type=" + kind,
            "memberlist.name=a",
            "memberlist.secret-key=" + KEY,
            "memberlist.discovery.enabled=false",
            "management.endpoint.memberlist.access=unrestricted");
  }

  @AfterParameterizedClassInvocation
  static void end() {
    application.close();
  }

  /** As a path: everything encoded but slashes. */
  private static String path(String name) {
    return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20").replace("%2F", "/");
  }

  @Test
  void oneMemberIsShown() {
    assertThat(application.get(ROOT + "/members/a").json().at("/name").asString()).isEqualTo("a");
    assertThat(application.get(ROOT + "/members/members/a").status()).isEqualTo(404);
  }

  @Test
  void tagsMayHaveAnyName() {
    var tags = Map.of("colour", "1", "edge/eu 1", "2", "tags/ä+b;c=100%", "3");

    tags.forEach((name, value) ->
        application.post(ROOT + "/tags/" + path(name), "{\"value\":\"" + value + "\"}"));

    assertThat(application.memberlist().localNode().tags()).containsAllEntriesOf(tags);
    for (var name : tags.keySet()) {
      assertThat(application.delete(ROOT + "/tags/" + path(name)).status()).isEqualTo(204);
    }
    assertThat(application.memberlist().localNode().tags())
        .allSatisfy((name, value) -> assertThat(name).startsWith("boot."));
  }

  @Test
  void aKeyBecomesPrimaryAndAnotherGoes() {
    var keys = application.post(ROOT + "/keys", "{\"key\":\"" + OTHER_KEY + "\"}").json();
    var first = keys.at("/keys/0/fingerprint").asString();
    var added = keys.at("/keys/1/fingerprint").asString();

    var used = application.post(ROOT + "/keys/" + added, "{}").json();

    assertThat(used.at("/keys/0/fingerprint").asString()).isEqualTo(added);
    assertThat(application.delete(ROOT + "/keys/" + added).status()).isEqualTo(409);
    assertThat(application.post(ROOT + "/keys/" + first, "{}").status()).isEqualTo(200);
    assertThat(application.delete(ROOT + "/keys/" + added).status()).isEqualTo(204);
  }

  @Test
  void aMemberThatHasLeftIsForgotten() {
    var name = "members/b 1";
    var node = application.memberlist();
    try (var peers = new Peers()) {
      var key = Base64.getDecoder().decode(KEY);
      var peer = peers.join(name, application.seed(), config -> config.secretKey(key));
      peer.leave(Duration.ofSeconds(10));
    }
    await().until(() -> node.node(name).orElseThrow().state() == NodeState.LEFT);

    assertThat(application.delete(ROOT + "/members/" + path(name)).status()).isEqualTo(204);

    assertThat(node.node(name)).isEmpty();
  }

  @Test
  void withoutAPathThereIsNothingToDo() {
    assertThat(application.post(ROOT, "{}").status()).isEqualTo(405);
    assertThat(application.delete(ROOT).status()).isEqualTo(405);
    assertThat(application.delete(ROOT + "/members").status()).isEqualTo(404);
  }
}
