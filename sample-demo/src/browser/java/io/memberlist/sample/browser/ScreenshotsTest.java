package io.memberlist.sample.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.sample.SampleApplication;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.web.server.context.WebServerApplicationContext;

/**
 * The pictures of the page in the documentation, new: {@code ./mvnw verify -Dfull
 * -Dscreenshots=true -pl sample-app -am}.
 */
@EnabledIfSystemProperty(named = "screenshots", matches = "true")
class ScreenshotsTest {

  private static final Path IMAGES = Path.of("..", "docs", "images");

  @ParameterizedTest
  @ValueSource(strings = {"light", "dark"})
  void scenes(String scheme) throws IOException {
    try (var context =
        new SpringApplicationBuilder(SampleApplication.class)
            .run(
                "--server.port=0",
                "--memberlist.bind-port=0",
                "--memberlist.name=sample-1",
                "--sample.demo-nodes=5")) {
      var port = ((WebServerApplicationContext) context).getWebServer().getPort();
      var url = "http://127.0.0.1:" + port + "/";
      try (var browser = Browser.launch()) {
        browser.screen(1440, 1000, Map.of("prefers-color-scheme", scheme));
        browser.go(url);
        browser.awaitVerdict("6 members, all healthy");
        browser.await(() -> browser.row("sample-1").contains("orders"));
        browser.awaitControls();
        browser.command("kill", "demo-2");
        browser.awaitVerdict("does not answer");
        save(browser, "suspect-" + scheme);
        browser.awaitVerdict("missing since ");
        browser.command("start", "demo-2");
        browser.awaitVerdict("6 members, all healthy");
        browser.command("cut");
        browser.awaitVerdict("Two groups do not see each other");
        save(browser, "partition-" + scheme);
      }
    }
  }

  private static void save(Browser browser, String name) throws IOException {
    Files.createDirectories(IMAGES);
    browser.await(() -> browser.script("return document.getAnimations()").equals(List.of()));
    browser.await(browser::painted);
    var picture = browser.screenshot();
    assertThat(picture.length).isBetween(10_000, 400_000);
    Files.write(IMAGES.resolve("page-" + name + ".png"), picture);
  }
}
