package io.memberlist.sample.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.sample.Sample;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WindowType;

/** The chat of the sample, with a tab on each of two instances. */
@ExtendWith(SharedBrowser.class)
class ChatTest {

  @Test
  void tabsOnDifferentInstancesHearEachOther(Browser browser) {
    var driver = browser.driver();
    var firstTab = driver.getWindowHandle();
    try (var first = Sample.start("first", "--sample.demo-nodes=1");
        var second = Sample.start("second", "--memberlist.join.seeds=" + first.address())) {
      open(browser, first, "first");
      browser.await(() -> browser.text("#status").contains("and those of second."));
      browser.await(() -> second.memberlist().numMembers() == 3);
      driver.switchTo().newWindow(WindowType.TAB);
      var secondTab = driver.getWindowHandle();
      try {
        open(browser, second, "second");
        browser.await(() -> browser.text("#status").contains("and those of first."));
        say(browser, "  ");
        say(browser, "Grüße");
        say(browser, "<b>anybody?</b>");

        driver.switchTo().window(firstTab);
        awaitLines(browser, "second: <b>anybody?</b>", "second: Grüße");
        say(browser, "yes");
        awaitLines(browser, "first: yes", "second: <b>anybody?</b>", "second: Grüße");
        browser.assertAccessible();

        driver.switchTo().window(secondTab);
        awaitLines(browser, "first: yes", "second: <b>anybody?</b>", "second: Grüße");
        browser.assertQuiet();
      } finally {
        driver.switchTo().window(secondTab).close();
        driver.switchTo().window(firstTab);
      }
      second.memberlist().shutdown();
      browser.await(() -> browser.text("#status").contains("it reaches no other instance"));
    }
  }

  @Test
  void anInstanceThatDoesNotRelayIsLeftOut(Browser browser) {
    try (var first = Sample.start("first");
        var deaf =
            Sample.start(
                "deaf",
                "--memberlist.join.seeds=" + first.address(),
                "--memberlist.websocket.enabled=false")) {
      browser.await(() -> first.memberlist().numMembers() == 2);
      browser.await(() -> deaf.memberlist().numMembers() == 2);

      open(browser, first, "first");
      assertThat(browser.text("#status")).endsWith("memberlist.websocket.enabled is off on deaf.");
      open(browser, deaf, "deaf");
      assertThat(browser.text("#status")).endsWith("memberlist.websocket.enabled is off on it.");
    }
  }

  private static void open(Browser browser, Sample sample, String name) {
    browser.go(sample.url() + "chat.html");
    browser.await(() -> browser.text("#status").contains("Connected to " + name));
  }

  private static void say(Browser browser, String text) {
    browser.all("#text").get(0).sendKeys(text, Keys.ENTER);
  }

  private static void awaitLines(Browser browser, String... newestFirst) {
    browser.await(() -> browser.all("#lines p").size() >= newestFirst.length);
    assertThat(browser.text("#lines").lines()).isEqualTo(List.of(newestFirst));
  }
}
