package io.memberlist.sample.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.sample.Sample;
import java.io.File;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.WebDriver;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.firefox.FirefoxDriver;
import org.openqa.selenium.firefox.FirefoxOptions;
import org.openqa.selenium.firefox.GeckoDriverService;
import org.openqa.selenium.support.ui.Select;
import org.openqa.selenium.support.ui.WebDriverWait;

/** One journey in Firefox. Chromium stands in unless Firefox and geckodriver are on the path. */
class FirefoxTest {

  @Test
  void thePageLeavesTheViewOfAMemberThatIsKilled() {
    var driver = firefox().orElseGet(() -> Browser.launch().driver());
    try (var sample = Sample.start("sample-1", "--sample.demo-nodes=2")) {
      driver.get(sample.url());
      awaitText(driver, "#verdict-text", "3 members, all healthy");
      awaitText(driver, "#tour-do", "Kill demo-1");
      new Select(driver.findElement(By.id("seen-from"))).selectByVisibleText("demo-1");
      awaitText(driver, "#members tr:has(.row + .soft)", "demo-1");

      driver.findElement(By.id("tour-do")).click();

      awaitText(driver, "#verdict-text", "2 of 3 here. demo-1 missing since ");
      awaitText(driver, "#members tr:has(.row + .soft)", "sample-1");
      assertThat(driver.findElement(By.id("picture")).getText())
          .contains("12 shards")
          .doesNotContain("without an owner", "nobody knows yet");
    } finally {
      driver.quit();
    }
  }

  private static void awaitText(WebDriver driver, String css, String text) {
    new WebDriverWait(driver, Duration.ofSeconds(90))
        .ignoring(WebDriverException.class)
        .withMessage(() -> "'" + text + "' in " + css)
        .until(_ -> driver.findElement(By.cssSelector(css)).getText().contains(text));
  }

  private static Optional<WebDriver> firefox() {
    var firefox = onPath("firefox-esr");
    var geckodriver = onPath("geckodriver");
    if (firefox.isEmpty() || geckodriver.isEmpty()) {
      return Optional.empty();
    }
    var options =
        new FirefoxOptions()
            .setBinary(firefox.get().toPath())
            .addArguments("--headless", "--width=1280", "--height=800")
            .addPreference("network.dns.disabled", true)
            .addPreference("ui.prefersReducedMotion", 1);
    var service = new GeckoDriverService.Builder().usingDriverExecutable(geckodriver.get()).build();
    return Optional.of(new FirefoxDriver(service, options));
  }

  private static Optional<File> onPath(String program) {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .map(folder -> new File(folder, program))
        .filter(File::canExecute)
        .findFirst();
  }
}
