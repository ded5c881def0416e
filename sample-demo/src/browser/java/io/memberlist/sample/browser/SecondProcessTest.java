package io.memberlist.sample.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.Ownership;
import io.memberlist.sample.Sample;
import io.memberlist.sample.SampleApplication;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The page of the demo, while another process has the job and is then killed. */
@ExtendWith(SharedBrowser.class)
class SecondProcessTest {

  private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";
  private static final String SECRET = "--memberlist.secret-key=" + KEY;

  @TempDir private Path folder;

  @Test
  void thePageFollowsItFromItsStartToItsDismissal(Browser browser) throws Exception {
    try (var first =
        Sample.start("first", "--sample.demo-nodes=1", "--spring.profiles.active=admin", SECRET)) {
      var second = second(first);
      try {
        browser.go(first.url());
        browser.awaitVerdict("1 problem: 1 instance down");
        assertThat(browser.row("second")).contains("Down");
        browser.command("add");
        browser.awaitVerdict("4 members, all healthy");
        browser.await(() -> browser.text("#jobs").contains("on second"));
        assertThat(first.get("/actuator/memberlist/advice").body()).contains("\"advice\":[]");

        changeTheKey(browser, first);
        lookUpAKeyOfTheSecond(browser, first);
        second.destroyForcibly().waitFor();

        browser.awaitVerdict("second missing since ");
        browser.await(() -> !browser.text("#owner").contains("second"));
        assertThat(browser.text("#owner")).contains("belongs to");
        browser.await(() -> browser.text("#jobs").contains("no instance has it"));
        browser.click("#dismiss button");
        browser.awaitVerdict("3 members, all healthy");
        browser.assertQuiet();
      } finally {
        second.destroyForcibly().waitFor();
      }
    }
  }

  private static void changeTheKey(Browser browser, Sample first) {
    browser.command("key");
    browser.command("old-key");
    browser.await(() -> browser.text("#story").matches("(?s).*removed key \\w+ on 4 members.*"));

    var keys = first.memberlist().keyring().orElseThrow().keys();
    assertThat(keys).hasSize(1);
    assertThat(browser.text("#controls"))
        .contains(Base64.getEncoder().encodeToString(keys.get(0)))
        .doesNotContain(KEY);
    browser.await(() -> !first.get("/actuator/memberlist/instances").body().contains("SILENT"));
    browser.awaitVerdict("4 members, all healthy");
  }

  private static void lookUpAKeyOfTheSecond(Browser browser, Sample first) {
    var ownership = first.bean(Ownership.class);
    browser.await(() -> ownership.instances().size() == 4);
    var key =
        IntStream.range(0, 1000)
            .mapToObj(number -> "鍵".repeat(990) + number)
            .filter(each -> ownership.ownerOf(each).orElseThrow().name().equals("second"))
            .findFirst()
            .orElseThrow();
    browser.script("document.getElementById('owner-key').value = arguments[0]", key);
    browser.click("#owner button");
    browser.await(() -> browser.text("#owner").contains("belongs to second"));
  }

  private Process second(Sample first) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            SampleApplication.class.getName(),
            "--server.port=0",
            "--server.address=127.0.0.1",
            "--memberlist.name=second",
            "--memberlist.preset=local",
            "--memberlist.bind-port=0",
            "--memberlist.join.seeds=" + first.address(),
            "--memberlist.coordinator.settle-time=200ms",
            "--memberlist.health.min-members=4",
            SECRET)
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("second.log").toFile())
        .start();
  }
}
