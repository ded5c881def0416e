package io.memberlist.spring.internal.discovery;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.internal.node.tags.AnnouncedTags;
import io.memberlist.spring.test.Peers;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.context.ApplicationContext;

/** What an application puts into its registration's metadata is announced, as with Eureka. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class RegistrationMetadataTest {

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  MemberlistAutoConfiguration.class,
                  MemberlistInstancesAutoConfiguration.class,
                  MemberlistCloudAutoConfiguration.class))
          .withPropertyValues(
              "spring.application.name=stock",
              "local.server.port=80",
              "memberlist.name=stock-1",
              "memberlist.bind-addr=127.0.0.1",
              "memberlist.bind-port=0",
              "memberlist.leave.enabled=false");

  /** Adds entries while the beans are created, which is before the node starts. */
  static class Library {
    Library(Registration registration) {
      registration.getMetadata().put("schema", "x".repeat(600));
      registration.getMetadata().put("grpc-port", "9090");
    }
  }

  private static Map<String, String> metadata(ApplicationContext context) {
    return context.getBean(Registration.class).getMetadata();
  }

  private static Map<String, String> announced(ApplicationContext context) {
    return context.getBean(Memberlist.class).localNode().tags();
  }

  @Test
  void anEntryFromBeforeTheStartIsAnnouncedAndALargeOneFailsNothing(CapturedOutput log) {
    runner
        .withBean(Library.class)
        .run(context -> {
          assertThat(announced(context))
              .containsEntry("grpc-port", "9090")
              .doesNotContainKey("schema");
          assertThat(metadata(context)).containsOnly(entry("grpc-port", "9090"));
          assertThat(log.getAll()).containsOnlyOnce("Tag 'schema' is not announced");
        });
  }

  @Test
  void changesReachOtherMembersWithoutAFurtherCall() {
    runner.run(context -> {
      try (var peers = new Peers()) {
        var peer = peers.join("peer", context.getBean(Memberlist.class).localNode().addressText());
        var metadata = metadata(context);

        assertThat(metadata.put("version", "2")).isNull();

        assertThat(metadata).containsOnly(entry("version", "2"));
        await().until(() -> "2".equals(peer.node("stock-1").orElseThrow().tags().get("version")));
        assertThat(metadata.remove("version")).isEqualTo("2");
        await().until(() -> !peer.node("stock-1").orElseThrow().tags().containsKey("version"));
      }
    });
  }

  @Test
  void theLatestChangeOfANameWins() {
    runner
        .withPropertyValues("memberlist.tags.role=web", "memberlist.discovery.zone=east")
        .run(context -> {
          var metadata = metadata(context);
          var tags = context.getBean(AnnouncedTags.class);
          metadata.putAll(Map.of("role", "worker", "zone", "west"));
          await()
              .untilAsserted(() ->
                  assertThat(announced(context))
                      .contains(entry("role", "worker"), entry("zone", "west")));

          tags.put("role", "batch");
          assertThat(metadata).containsEntry("role", "batch");

          metadata.put("role", "worker");
          tags.reconfigure(Map.of("role", "refreshed"));
          assertThat(metadata).containsOnly(entry("role", "refreshed"), entry("zone", "west"));
        });
  }

  @Test
  void theViewsOfTheMapWriteThrough() {
    runner
        .withPropertyValues("memberlist.tags.role=web", "memberlist.tags.rack=r7")
        .run(context -> {
          metadata(context).replaceAll((name, value) -> value + "!");
          await()
              .untilAsserted(() ->
                  assertThat(announced(context))
                      .contains(entry("role", "web!"), entry("rack", "r7!")));

          metadata(context).clear();
          await()
              .untilAsserted(() ->
                  assertThat(announced(context))
                      .doesNotContainKeys("role", "rack")
                      .containsKey("boot.port"));
        });
  }

  @Test
  void entriesNeverDisplaceTheStartersTags() {
    runner.run(context -> {
      AvailabilityChangeEvent.publish(
          context.getSourceApplicationContext(), ReadinessState.ACCEPTING_TRAFFIC);
      var metadata = metadata(context);
      for (int i = 0; i < 200; i++) {
        metadata.put(String.valueOf(i), "");
      }
      context.getBean(AnnouncedTags.class).announceIfRoom("boot.alias", "192.0.2.1:80");
      metadata.remove("boot.alias");

      AvailabilityChangeEvent.publish(
          context.getSourceApplicationContext(), ReadinessState.REFUSING_TRAFFIC);

      await()
          .untilAsserted(() ->
              assertThat(announced(context))
                  .containsEntry("boot.up", "0")
                  .containsKeys("boot.alias", "0"));
      assertThatIllegalArgumentException()
          .isThrownBy(() -> metadata.put("boot.port", "81"))
          .withMessageContaining("reserved");
    });
  }
}
