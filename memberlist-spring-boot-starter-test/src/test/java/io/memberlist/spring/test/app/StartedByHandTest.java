package io.memberlist.spring.test.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.InvalidMemberlistKeyException;
import io.memberlist.spring.autoconfigure.SeedProvider;
import io.memberlist.spring.autoconfigure.Seeds;
import io.memberlist.spring.internal.config.TestMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** The test starter also acts on an application that a test starts by hand. No node is started. */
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

  @ParameterizedTest
  @CsvSource({
    "orders.invalid,            unrelated=1,                  1",
    "a/former+192.0.2.1:7946,   unrelated=1,                  1",
    "a/former+127.0.0.1:7946,   unrelated=1,                  0",
    "localhost:7946,            unrelated=1,                  0",
    "orders.invalid,            memberlist.test.network=true, 0",
    "orders.invalid,            memberlist.test.peers=2,      0",
    "orders.invalid,            memberlist.standalone=true,   0"
  })
  @ExtendWith(OutputCaptureExtension.class)
  void providedSeedsBeyondLoopbackAreWarnedOfOnce(
      String seed, String property, int warnings, CapturedOutput output) throws IOException {
    SeedProvider provider = () -> List.of(seed);
    try (var context =
        application()
            .initializers(each -> each.getBeanFactory().registerSingleton("provider", provider))
            .run("--" + property)) {
      var seeds = context.getBean(Seeds.class);

      assertThat(seeds.forJoin().contains(seed)).isEqualTo(!property.contains("standalone"));
      assertThat(seeds.get()).isEqualTo(seeds.forJoin());
    }

    assertThat(output.getAll().lines().filter(line -> line.contains("join real instances")))
        .hasSize(warnings)
        .allMatch(line -> line.contains("memberlist.standalone=true"));
  }

  @Test
  void aTestMaySwitchTheTestStarterOff() {
    assertThatThrownBy(() -> application().run("--memberlist.test.enabled=false"))
        .hasRootCauseInstanceOf(InvalidMemberlistKeyException.class);
  }

  @ParameterizedTest
  @CsvSource({
    "classes/application.yml,          unrelated=1,                          true,  1",
    "classes/application-dev.yml,      unrelated=1,                          true,  1",
    "build/resources/main/application.yml, unrelated=1,                      true,  1",
    "build/resources/it/application.yml, unrelated=1,                        true,  0",
    "test-classes/application.yml,     unrelated=1,                          true,  0",
    "test-classes/application-dev.yml, unrelated=1,                          true,  0",
    "classes/application.yml,          memberlist.join.seeds=localhost:7946, true,  0",
    "classes/application.yml,          memberlist.test.network=true,         true,  0",
    "classes/application.yml,          memberlist.join.seeds=,               false, 0",
    "classes/application.yml,          memberlist.standalone=true,           false, 0"
  })
  @ExtendWith(OutputCaptureExtension.class)
  void theSeedsOfAProfileInTheMainResourcesAreWarnedOfOnce(
      String path, String property, boolean used, int warnings, CapturedOutput output)
      throws IOException {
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
    assertThat(output.getAll().lines().filter(line -> line.contains("join real instances")))
        .hasSize(warnings)
        .allMatch(line -> line.contains("localhost:7946 in memberlist.join.seeds"));
  }
}
