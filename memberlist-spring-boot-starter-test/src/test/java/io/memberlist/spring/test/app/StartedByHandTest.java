package io.memberlist.spring.test.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistConfigCustomizer;
import io.memberlist.spring.autoconfigure.MemberlistConnectionDetails;
import io.memberlist.spring.autoconfigure.SeedProvider;
import io.memberlist.spring.internal.config.TestMode;
import io.memberlist.spring.internal.config.checks.InvalidMemberlistKeyException;
import io.memberlist.spring.internal.node.join.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

/** The test starter also acts on an application that a test starts by hand. No node is started. */
@Tag("sockets")
class StartedByHandTest {

  @TempDir private Path folder;

  private SpringApplicationBuilder application() throws IOException {
    var file =
        Files.writeString(
            folder.resolve("application.yml"),
            """
            memberlist:
              auto-startup: false
              bind-port: 7950
              join.seeds: [orders.invalid]
              secret-key: ${UNSET_GOSSIP_KEY}
            """);
    return new SpringApplicationBuilder(TestedApplication.class)
        .web(WebApplicationType.NONE)
        .properties("spring.config.location=file:" + file);
  }

  @Test
  void itHasNoSeedsAndNeedsNeitherPortNorKey() throws IOException {
    try (var context = application().run()) {
      assertThat(context.getBean(Seeds.class).get()).isEmpty();
      assertThat(context.getBean(Memberlist.class).config().bindPort()).isZero();
      assertThat(TestMode.startsAlone(context.getEnvironment())).isTrue();
    }
  }

  @Test
  void theSeedsOfTheTestCount() throws IOException {
    try (var context = application().properties("memberlist.join.seeds[0]=own.invalid").run()) {
      assertThat(context.getBean(Seeds.class).get()).containsExactly("own.invalid");
      assertThat(TestMode.startsAlone(context.getEnvironment())).isFalse();
    }
  }

  @Test
  void aTestMayAskForTheNetwork() throws IOException {
    try (var context = application().run("--memberlist.test.network=true")) {
      assertThat(context.getBean(Seeds.class).get()).containsExactly("orders.invalid");
    }
  }

  @Test
  void anUnprotectedTestIsRefusedOnlyIfItAsksForTheNetwork() throws IOException {
    var unverified = "--memberlist.gossip-verify-incoming=false";
    try (var context = application().run(unverified, "--memberlist.join.seeds=own.invalid")) {
      assertThat(context.getBean(Memberlist.class).config().bindAddr()).isEqualTo("127.0.0.1");
    }
    assertThatThrownBy(() -> application().run(unverified, "--memberlist.test.network=true"))
        .hasMessageContaining("'memberlist.join.seeds' has orders.invalid");
  }

  /** Has no annotation, so that other tests of this package do not find it. */
  static class SeedBeans {
    @Bean
    SeedProvider provider() {
      return () -> List.of("provided.invalid");
    }

    @Bean
    static MemberlistConnectionDetails details() {
      return () -> List.of("details.invalid");
    }
  }

  @TestConfiguration(proxyBeanMethods = false)
  static class SeedBeansOfTheTest {
    @Bean
    static SeedProvider providerOfTheTest() {
      return () -> List.of("provided.invalid");
    }

    @Bean
    MemberlistConnectionDetails detailsOfTheTest() {
      return () -> List.of("details.invalid");
    }
  }

  @Test
  void theApplicationsSeedBeansCountAsAbsent() throws IOException {
    try (var context = application().sources(SeedBeans.class).run()) {
      assertThat(context.getBean(Seeds.class).any()).isFalse();
    }
    try (var context =
        application().sources(SeedBeans.class).run("--memberlist.join.seeds=own.invalid")) {
      assertThat(context.getBean(Seeds.class).forJoin()).containsExactly("own.invalid");
    }
  }

  @Test
  void seedBeansCountIfTheTestDeclaresThemOrAsksForTheNetwork() throws IOException {
    try (var declared = application().sources(SeedBeansOfTheTest.class).run();
        var asked = application().sources(SeedBeans.class).run("--memberlist.test.network=true")) {
      for (var context : List.of(declared, asked)) {
        assertThat(context.getBean(Seeds.class).forJoin())
            .containsExactly("details.invalid", "provided.invalid");
      }
    }
  }

  static class RejoinSeeds {
    @Bean
    MemberlistConfigCustomizer rejoinSeeds() {
      return config -> config.rejoinSeeds(() -> List.of("customized.invalid"));
    }
  }

  @Test
  void aCustomizersRejoinSeedsCountOnlyIfTheTestAsksForTheNetwork() throws IOException {
    try (var isolated = application().sources(RejoinSeeds.class).run();
        var asked =
            application().sources(RejoinSeeds.class).run("--memberlist.test.network=true")) {
      assertThat(rejoinSeeds(isolated)).isEmpty();
      assertThat(rejoinSeeds(asked)).containsExactly("customized.invalid");
    }
  }

  private static List<String> rejoinSeeds(ApplicationContext context) {
    return List.copyOf(context.getBean(Memberlist.class).config().rejoinSeeds().get());
  }

  @Test
  void aKeyringFileThatExistsOnlyInProductionGivesARandomKey() {
    try (var context =
        new SpringApplicationBuilder(TestedApplication.class)
            .run(
                "--memberlist.auto-startup=false",
                "--memberlist.encryption.rotation.enabled=true",
                "--memberlist.encryption.keyring-file=" + folder.resolve("keys.json"))) {
      assertThat(context.getBean(Memberlist.class).keyring().orElseThrow().size()).isOne();
    }
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void aTestMaySwitchTheTestStarterOff() {
    assertThatThrownBy(() -> application().run("--memberlist.test.enabled=false"))
        .hasRootCauseInstanceOf(InvalidMemberlistKeyException.class);
  }

  @ParameterizedTest
  @CsvSource({
    "classes/application.yml,              unrelated=1,                          false",
    "classes/application-dev.yml,          unrelated=1,                          false",
    "build/resources/main/application.yml, unrelated=1,                          false",
    "build/resources/it/application.yml,   unrelated=1,                          true",
    "test-classes/application.yml,         unrelated=1,                          true",
    "test-classes/application-dev.yml,     unrelated=1,                          true",
    "classes/application.yml,              memberlist.join.seeds=localhost:7946, true",
    "classes/application.yml,              memberlist.test.network=true,         true"
  })
  void theSeedsOfAProfileCountOnlyAmongTheResourcesOfTheTests(
      String path, String property, boolean used) throws IOException {
    var file = folder.resolve(path);
    var resources = Files.createDirectories(file.getParent());
    var condition = path.contains("-dev") ? "" : "spring.config.activate.on-profile: dev\n";
    Files.writeString(
        file, condition + "memberlist.join.seeds: ${UNSET_SEEDS:localhost:7946,localhost:7947}");

    try (var context =
        new SpringApplicationBuilder(TestedApplication.class)
            .web(WebApplicationType.NONE)
            .profiles("dev")
            .properties(
                "spring.config.location=file:" + resources + "/", "memberlist.auto-startup=false")
            .run("--" + property)) {
      var seeds = context.getBean(Seeds.class);
      assertThat(seeds.forJoin().contains("localhost:7946")).isEqualTo(used);
      assertThat(seeds.get()).isEqualTo(seeds.forJoin());
    }
  }
}
