package io.memberlist.sample.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.sample.Sample;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What somebody sees who opens the page for the first time. */
@ExtendWith(SharedBrowser.class)
class FirstScreenTest {

  private static final String SHIFTS =
      """
      window.shift = 0;
      window.shifted = [];
      new PerformanceObserver((list) => list.getEntries().filter((entry) => !entry.hadRecentInput).forEach((entry) => {
        window.shift += entry.value;
        shifted.push([entry.value, ...entry.sources.map((source) => source.node?.id || source.node?.className)].join(' '));
      })).observe({ type: 'layout-shift', buffered: true });\
      """;

  /** Members, their names, and the first commands, as far as they are not wholly on the screen. */
  private static final String BEYOND =
      """
      return [...document.querySelectorAll('#verdict, .stage, .node .disc, .node text, .shard, [data-command=cut], #tour-do')]
        .filter((e) => {
          const box = e.getBoundingClientRect();
          return box.width === 0 || box.top < 0 || box.left < 0 || box.bottom > innerHeight || box.right > innerWidth;
        })
        .map((e) => e.outerHTML.slice(0, 100));\
      """;

  /** The labels of the buttons whose background is neither white nor transparent. */
  private static final String FILLED =
      """
      return [...document.querySelectorAll('button')]
        .filter((e) => !['rgb(255, 255, 255)', 'rgba(0, 0, 0, 0)'].includes(getComputedStyle(e).backgroundColor))
        .map((e) => e.textContent);\
      """;

  private static Sample sample;

  @BeforeAll
  static void start() {
    Browser.require();
    sample = Sample.start("sample-1", "--sample.demo-nodes=4");
  }

  @AfterAll
  static void stop() {
    if (sample != null) {
      sample.close();
    }
  }

  @ParameterizedTest
  @CsvSource({"1366,768", "1440,900", "390,844"})
  void theWholeClusterIsOnItAndNothingJumps(int width, int height, Browser browser) {
    browser.screen(width, height, Browser.MOVING);
    browser.runBeforePages(SHIFTS);
    browser.go(sample.url());
    browser.awaitVerdict("5 members, all healthy");
    browser.await(() -> !browser.all("[data-command=cut]").isEmpty());
    browser.await(() -> browser.text("#tour").contains("Kill a member"));

    assertThat(browser.all(".node text")).hasSize(5);
    assertThat(browser.script(BEYOND)).as("beyond the screen").isEqualTo(List.of());
    assertThat(((Number) browser.script("return window.shift")).doubleValue())
        .as(() -> "layout shift: " + browser.script("return window.shifted"))
        .isLessThan(0.1);
  }

  @Test
  void theMenuOpensAtTheMemberAndTheDetailsBesideThePicture(Browser browser) {
    browser.screen(1366, 768, Browser.STILL);
    browser.go(sample.url());
    browser.await(() -> browser.text("#tour-do").contains("demo-"));

    browser.clickMember("demo-3");
    browser.await(() -> browser.text("#menu").contains("Look from here"));
    assertThat(browser.text("#menu").lines())
        .containsExactly(
            "Kill",
            "Pause 3 s",
            "Slow down",
            "Leave",
            "Send an event",
            "Raise the price",
            "Look from here",
            "Details");
    var member = browser.all(".node[data-name=demo-3] .disc").get(0).getRect();
    assertThat(browser.all("#menu").get(0).getRect().x - member.x).isBetween(0, 2 * member.width);

    browser.command("details");
    browser.await(() -> browser.text("#detail").contains("demo-3"));
    var picture = browser.all("#picture").get(0).getRect();
    assertThat(browser.all("#detail").get(0).getRect().x).isGreaterThan(picture.x + picture.width);
    assertThat(browser.script(BEYOND)).as("beyond the screen").isEqualTo(List.of());
  }

  @Test
  void theProductIsNamedInPlainText(Browser browser) {
    browser.screen(1366, 768, Browser.STILL);
    browser.go(sample.url());
    browser.awaitVerdict("5 members, all healthy");

    browser.click("[aria-label^=Help]");

    assertThat(browser.text("header")).contains("Memberlist for Java");
    assertThat(browser.text("#help")).contains("Memberlist for Java");
    assertThat(browser.all("header a, #help a")).isEmpty();
  }

  @Test
  void oneButtonStandsOutAndRareCommandsAreBehindMore(Browser browser) {
    browser.screen(
        1366,
        768,
        Map.of("prefers-color-scheme", "light", "prefers-reduced-motion", "no-preference"));
    browser.go(sample.url());
    browser.await(() -> browser.text("#tour-do").equals("Kill demo-1"));

    assertThat(browser.script(FILLED)).isEqualTo(List.of("Kill demo-1"));
    assertThat(browser.text("#controls").lines())
        .containsExactly("Add a member", "Cut the network", "Raise the price", "More");
    assertThat(browser.all(".figure").stream().map(figure -> figure.getRect().y).distinct())
        .as("rows of figures")
        .hasSize(1);
    assertThat(browser.text(".legend")).contains("Members", "Knows of the last change");
  }
}
