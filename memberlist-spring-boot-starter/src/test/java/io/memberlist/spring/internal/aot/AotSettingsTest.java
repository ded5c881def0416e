package io.memberlist.spring.internal.aot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.Memberlist;
import io.memberlist.join.PeersFile;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.internal.cache.MemberlistCacheEvictionAutoConfiguration;
import io.memberlist.spring.internal.config.KeyringFile;
import io.memberlist.spring.internal.events.MemberlistClusterEventsAutoConfiguration;
import io.memberlist.spring.internal.node.MemberlistKeyRotationAutoConfiguration;
import io.memberlist.spring.internal.seeds.MemberlistJdbcAutoConfiguration;
import io.memberlist.spring.internal.websocket.MemberlistWebSocketAutoConfiguration;
import io.memberlist.spring.test.AotBuild;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;

/** Settings that are given at run time to an application that was built ahead of time. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("boot")
class AotSettingsTest {

  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration({
    MemberlistAutoConfiguration.class,
    MemberlistClusterEventsAutoConfiguration.class,
    MemberlistCacheEvictionAutoConfiguration.class,
    MemberlistJdbcAutoConfiguration.class,
    MemberlistKeyRotationAutoConfiguration.class,
    MemberlistWebSocketAutoConfiguration.class
  })
  static class Application {}

  /** Runs in the class loader of the generated code. */
  public static final class Start {

    private Start() {}

    /** Returns a function from properties to the files that the application uses with them. */
    public static Function<List<String>, List<String>> files(
        ApplicationContextInitializer<GenericApplicationContext> built) {
      return properties -> {
        try (var context = new GenericApplicationContext()) {
          TestPropertyValues.of(properties)
              .and("memberlist.auto-startup=false")
              .applyTo(context.getEnvironment());
          built.initialize(context);
          context.refresh();
          assertThat(context.getBean(Memberlist.class)).isNotNull();
          return Stream.of(PeersFile.class, KeyringFile.class)
              .filter(type -> context.getBeanProvider(type).getIfAvailable() != null)
              .map(Class::getSimpleName)
              .toList();
        }
      };
    }
  }

  @Test
  void eachTakesEffectOrIsNamedInAWarning(@TempDir Path folder, CapturedOutput output)
      throws Exception {
    var built =
        AotBuild.of(folder, List.of("memberlist.discovery.register=off"), Application.class);
    var keys = Files.writeString(folder.resolve("keys"), "[\"AAECAwQFBgcICQoLDA0ODw==\"]");

    built.<Function<List<String>, List<String>>>run(
        Start.class,
        "files",
        start -> {
          assertThat(start.apply(List.of("memberlist.enabled=yes"))).isEmpty();
          assertThat(
                  start.apply(
                      List.of(
                          "memberlist.rejoin.peers-file=" + folder.resolve("peers"),
                          "memberlist.encryption.keyring-file=" + keys)))
              .containsExactly("PeersFile", "KeyringFile");
          // Whether the node needs a key is decided at run time.
          var seeds = "memberlist.join.seeds=orders.invalid";
          assertThatThrownBy(() -> start.apply(List.of(seeds))).hasMessageContaining("has no key");
          assertThat(start.apply(List.of(seeds, "memberlist.trusted-network=true"))).isEmpty();
          assertThat(start.apply(List.of(seeds, "memberlist.encryption.keyring-file=" + keys)))
              .containsExactly("KeyringFile");
          assertThat(output).doesNotContain("ahead of time");

          var unused =
              start.apply(
                  List.of(
                      "memberlist.enabled=false",
                      "memberlist.discovery.register=true",
                      "memberlist.cache-eviction.enabled=on",
                      "memberlist.ui.enabled=true",
                      "memberlist.join.jdbc.enabled=true",
                      "memberlist.encryption.rotation.enabled=true",
                      "memberlist.websocket.enabled=true",
                      "spring.cloud.discovery.enabled=false",
                      "spring.cloud.loadbalancer.configurations=weighted",
                      "memberlist.cluster-events.base-packages[0]=org.example"));
        });

    assertThat(output)
        .contains(
            "memberlist.enabled is 'false', but the application was built ahead of time with 'true'",
            "memberlist.discovery.register is 'true', but",
            "memberlist.cache-eviction.enabled is 'true', but",
            "memberlist.ui.enabled is 'true', but",
            "memberlist.join.jdbc.enabled is 'true', but",
            "memberlist.encryption.rotation.enabled is 'true', but",
            "memberlist.websocket.enabled is 'true', but",
            "spring.cloud.discovery.enabled is 'false', but",
            "spring.cloud.loadbalancer.configurations is 'weighted', but",
            "memberlist.cluster-events.base-packages is 'org.example', but");
  }
}
