package io.memberlist.sample.browser;

import static io.memberlist.sample.browser.Applications.UNKNOWN_HOST;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.sample.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;

/** Journeys with other settings, and with several applications. */
@ExtendWith(SharedBrowser.class)
class ApplicationsTest {

  private final List<Sample> running = new ArrayList<>();

  @AfterEach
  void stop() {
    running.forEach(Sample::close);
  }

  private Sample start(String name, String... arguments) {
    var sample = Sample.start(name, arguments);
    running.add(sample);
    return sample;
  }

  @Test
  void withoutDemoNodesThereIsNothingToControl(Browser browser) {
    var sample = start("sample-1");
    browser.go(sample.url());
    browser.awaitVerdict("Alone – nobody has joined yet");

    assertThat(browser.all("[data-command]")).isEmpty();
    assertThat(browser.driver().findElement(By.id("tour")).isDisplayed()).isFalse();
    assertThat(browser.text("#figures")).contains("Updates take");
    assertThat(sample.get("/demo").statusCode()).isEqualTo(404);
    browser.assertAccessible();
    browser.assertQuiet();
  }

  @Test
  void seedsThatDoNotAnswerAreSaid(Browser browser) {
    var sample = start("sample-1", "--memberlist.join.seeds=127.0.0.1:1," + UNKNOWN_HOST + ":7946");
    browser.go(sample.url());
    browser.awaitVerdict("Alone so far – no seed has answered");

    browser.await(() -> browser.text("#verdict").contains("127.0.0.1:1: "));
    browser.await(() -> browser.text("#verdict").contains(UNKNOWN_HOST + ":7946: "));
    browser.await(() -> browser.text("#verdict").contains("Next attempt in "));
    browser.assertQuiet();
  }

  @Test
  void everyApplicationShowsTheSameCluster(Browser browser) {
    var first = start("sample-1");
    start("sample-2", "--memberlist.join.seeds=" + first.address());
    start("sample-3", "--memberlist.join.seeds=" + first.address());

    for (var sample : running) {
      browser.go(sample.url());
      browser.awaitVerdict("3 members, all healthy");
      assertThat(members(browser))
          .containsExactly("sample-1 Alive", "sample-2 Alive", "sample-3 Alive");
      assertThat(browser.text("#figures")).contains("Updates take");
      browser.click("#columns");
      browser.await(() -> browser.cell(sample.memberlist().config().name(), "health").equals("ok"));
    }
    browser.clickMember("sample-1");
    browser.click("#detail a");
    browser.await(() -> first.url().equals(browser.driver().getCurrentUrl()));
    browser.awaitVerdict("3 members, all healthy");
    running.remove(2).close();
    browser.await(() -> members(browser).contains("sample-3 Left"));
    browser.assertAccessible();
  }

  private static TreeSet<String> members(Browser browser) {
    var members = new TreeSet<String>();
    for (var row : browser.all("#members tbody tr:not(.problems)")) {
      WebElement name = row.findElement(By.cssSelector(".row"));
      members.add(name.getText() + " " + row.findElement(By.cssSelector(".state")).getText());
    }
    return members;
  }
}
