package io.memberlist.spring.internal.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.memberlist.Keyring;
import io.memberlist.spring.test.TestApplication;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.refresh.ContextRefresher;

/** A refresh names what it has changed and the node cannot follow, and nothing else. */
@Tag("boot")
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class RefreshWarningTest {

  private static final String OLD_KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";
  private static final String NEW_KEY = "ZmVkY2JhOTg3NjU0MzIxMA==";

  private final List<String> lines =
      new ArrayList<>(
          List.of(
              "gossip.key=" + OLD_KEY,
              "memberlist.secret-key=${gossip.key}",
              "memberlist.name=shop-${random.uuid}",
              "memberlist.cidrs-allowed=127.0.0.0/8",
              "memberlist.probe-interval=2s",
              "memberlist.gossip-nodes=5"));
  private Path file;
  private CapturedOutput output;
  private TestApplication application;

  @BeforeEach
  void start(@TempDir Path folder, CapturedOutput captured) throws IOException {
    output = captured;
    file = Files.write(folder.resolve("shop.properties"), lines);
    application =
        TestApplication.start(
            "spring.main.web-application-type=none", "spring.config.import=file:" + file);
  }

  @AfterEach
  void stop() {
    application.close();
  }

  /** Appends lines to the file, where the last one for a name counts, and returns the warnings. */
  private List<String> refresh(String... changes) throws IOException {
    lines.addAll(List.of(changes));
    Files.write(file, lines);
    int before = output.getAll().length();
    application.context().getBean(ContextRefresher.class).refresh();
    return output
        .getAll()
        .substring(before)
        .lines()
        .filter(line -> line.matches(".* WARN .*A refresh .*"))
        .toList();
  }

  @Test
  void changedAndRemovedSettingsAreNamedOnceWithoutTheirValues() throws IOException {
    lines.remove("memberlist.gossip-nodes=5");

    assertThat(
            refresh(
                "memberlist.suspicionMult=8",
                "memberlist.label=green",
                "memberlist.rejoin.interval=1m"))
        .singleElement()
        .asString()
        .contains("memberlist.suspicion-mult", "memberlist.label", "memberlist.gossip-nodes")
        .contains("memberlist.rejoin.interval", "Restart")
        .doesNotContain("green", "probe-interval", "rotation");
    assertThat(refresh()).isEmpty();
    assertThat(refresh("memberlist.gossip-nodes=5")).as("back to the value in use").isEmpty();
    assertThat(refresh("memberlist.cidrs-allowed=127.0.0.0/16"))
        .singleElement()
        .asString()
        .contains("[memberlist.cidrs-allowed]");
  }

  @Test
  void aChangedKeyPointsToRotation() throws IOException {
    assertThat(refresh("gossip.key=" + NEW_KEY, "memberlist.encryption.keys[0]=" + NEW_KEY))
        .singleElement()
        .asString()
        .contains("memberlist.secret-key", "memberlist.encryption.keys", "key rotation")
        .doesNotContain("Restart");
    assertThat(refresh("memberlist.encryption.keyring-file=keys.json"))
        .singleElement()
        .asString()
        .contains("[memberlist.encryption.keyring-file]", "key rotation");
    assertThat(output).doesNotContain(OLD_KEY, NEW_KEY);
  }

  @Test
  void whatFollowsARefreshOrIsAlreadyInUseStaysQuiet() throws IOException {
    assertThat(refresh()).isEmpty();
    assertThat(
            refresh(
                "memberlist.tags.rack=r7",
                "memberlist.discovery.zone=b",
                "memberlist.health.min-members=2",
                "memberlist.probe-interval=2000ms",
                "memberlist.suspicion-mult=" + application.memberlist().config().suspicionMult()))
        .isEmpty();

    var keyring = application.memberlist().keyring().orElseThrow();
    keyring.add(Keyring.parseKey(NEW_KEY));
    keyring.use(Keyring.parseKey(NEW_KEY));
    assertThat(refresh("gossip.key=" + NEW_KEY)).as("after a rotation").isEmpty();
  }

  @Test
  void springCloudCanResetEveryPropertyOfAnInstanceWithoutSeeds() throws IOException {
    refresh();

    assertThat(output).doesNotContain("Cannot reset property");
  }

  @Test
  void anEventWithoutKeysIsAccepted() {
    var context = application.context();

    assertThatCode(() -> context.publishEvent(new EnvironmentChangeEvent(context, null)))
        .doesNotThrowAnyException();
  }
}
