package io.memberlist.sample.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.sample.Sample;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The guided tour, and what a visitor with a phone sees of a command. */
@ExtendWith(SharedBrowser.class)
class TourTest {

  private Sample sample;

  /** Probes often and waits six seconds, so that a pause of three is noticed and is no failure. */
  private void open(Browser browser, int width, int height) {
    sample =
        Sample.start(
            "sample-1",
            "--sample.demo-nodes=4",
            "--memberlist.probe-interval=500ms",
            "--memberlist.suspicion-mult=12",
            "--memberlist.suspicion-max-timeout-mult=1",
            "--memberlist.retransmit-mult=10");
    browser.screen(width, height, Browser.STILL);
    browser.go(sample.url());
    browser.awaitVerdict("5 members, all healthy");
    browser.awaitControls();
  }

  @AfterEach
  void stop() {
    sample.close();
  }

  @ParameterizedTest
  @CsvSource({"375,667", "1280,800"})
  void withAReloadAfterEveryStepEachOutcomeIsInView(int width, int height, Browser browser) {
    open(browser, width, height);

    follow(browser, "kill", "that demo-1 is missing", "Everybody knows");
    follow(browser, "pause", "demo-2 was suspected, but answered", "demo-2 answered");
    follow(browser, "cut", "no longer see each other", "You cut the network");
    follow(browser, "heal", "together again", "You healed the network");
    follow(browser, "slow", "demo-2 has noticed that it is slow", "");
    assertThat(browser.text("#tour")).contains("That was the tour");

    browser.all("#incident option").getLast().click();
    browser.await(() -> browser.content(".steps").contains("You killed demo-1"));
    browser.click("#latest");
    browser.await(() -> !browser.content(".steps").contains("You killed demo-1"));
    browser.assertAccessible();
    browser.assertQuiet();
  }

  /** Reloads once while the step is under way, and once when it is done. */
  private void follow(Browser browser, String command, String outcome, String incident) {
    var button = "#tour-do[data-tour=%s][aria-disabled=false]".formatted(command);
    browser.await(() -> !browser.all(button).isEmpty());
    browser.assertInView("#tour-do");
    var commands = commandsGiven(browser);
    browser.click(button);
    browser.await(() -> commandsGiven(browser) > commands);
    for (int reload = 0; reload < 2; reload++) {
      browser.driver().navigate().refresh();
      browser.await(() -> browser.content("#tour").contains(outcome));
    }
    browser.await(() -> browser.content(".steps").contains(incident));
    browser.save("tour-" + command);
    browser.assertInView("#tour-outcome");
  }

  private static long commandsGiven(Browser browser) {
    return (Long)
        browser.script(
            "return [...document.querySelectorAll('.feed li')].filter((e) => e.textContent.includes('You ')).length");
  }

  @Test
  void stepsThatSomebodyElseTakesCountToo(Browser browser) {
    open(browser, 1280, 800);
    for (var command :
        List.of("POST /nodes/demo-1/kill", "POST /nodes/demo-2/pause", "PUT /cut", "DELETE /cut")) {
      var step = browser.text("#tour-head");
      browser.go("about:blank");
      sample.command(command.split(" ", -1)[0], "/demo" + command.split(" ", -1)[1], "{}");
      browser.go(sample.url());
      browser.await(() -> !browser.text("#tour-head").equals(step));
    }

    assertThat(browser.text("#tour-head")).startsWith("5/5");
  }

  @Test
  void aPhoneSaysWhatCanBeTappedAndWhatCameOfIt(Browser browser) {
    open(browser, 375, 667);
    assertThat(browser.text(".stage")).contains("Tap a member");

    browser.clickMember("sample-1");
    browser.await(() -> browser.text("#menu").contains("it serves this page"));
    assertThat(browser.text("#menu")).contains("Raise the price");
    browser.save("menu");
    browser.assertAccessible();
    browser.click("#menu [data-command=send]");

    browser.await(() -> browser.text("#notes").contains("sent “hello”, received by 5 of 5"));
    browser.save("event");
    browser.assertInView("#notes");
    browser.assertQuiet();
  }
}
