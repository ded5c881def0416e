package io.memberlist.sample.browser;

import static io.memberlist.sample.browser.Applications.UNKNOWN_HOST;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.spring.internal.ui.UiHub;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.Actions;

/** The page of any application: nothing here needs the demo's controls. */
@ExtendWith(SharedBrowser.class)
class ReadOnlyPageTest {

  @RegisterExtension final Applications applications = new Applications();

  @Test
  void messagesAreSeenMovingUntilTheButtonStopsThem(Browser browser) {
    var context = applications.plain("shop-1");
    applications.member("shop-2", context);
    applications.member("shop-3", context);
    browser.screen(1440, 1000, Browser.MOVING);
    browser.go(Applications.url(context));
    browser.awaitVerdict("3 members, all healthy");
    browser.await(() -> browser.painted());
    assertThat(browser.text("#picture")).contains("Real messages", "Member list sync");
    browser.assertAccessible();

    browser.click("#motion");
    browser.await(() -> browser.text("#last-second").contains("pings and answers"));
    assertThat(browser.painted()).isFalse();
    assertThat(browser.text("#motion")).isEqualTo("Animation: off");

    new Actions(browser.driver()).sendKeys("m").perform();
    browser.await(() -> browser.painted());
    browser.assertQuiet();
  }

  /** A busy browser reports in one call that the picture was hidden and is now in view. */
  @Test
  void theLatestReportOfThePicturesVisibilityCounts(Browser browser) {
    var busy =
        """
        window.IntersectionObserver = class extends window.IntersectionObserver {
          constructor(callback) {
            super((entries) => callback([{ isIntersecting: false }, ...entries]));
          }
        };
        const later = window.setTimeout;
        window.setTimeout = (task, ms, ...rest) => later(task, ms === 2000 ? 0 : ms, ...rest);\
        """;
    var context = applications.plain("shop-1");
    applications.member("shop-2", context);
    browser.runBeforePages(busy);
    browser.go(Applications.url(context));
    browser.await(() -> browser.text("#last-second").contains("In the last second: "));

    browser.click("#motion");

    browser.await(() -> browser.painted());
  }

  @Test
  void whoWantsLessMotionReadsInsteadAndTheCanvasStaysUntouched(Browser browser) {
    var context = applications.plain("shop-1");
    applications.member("shop-2", context);
    browser.screen(1440, 1000, Browser.STILL);
    browser.go(Applications.url(context));
    browser.awaitVerdict("2 members, all healthy");
    browser.await(() -> browser.text("#last-second").contains("In the last second: "));

    assertThat(browser.script("return document.getElementById('traffic').width")).isEqualTo(300L);
    assertThat(browser.painted()).isFalse();
    browser.assertAccessible();
    browser.assertQuiet();
  }

  @Test
  void theOrderOfRowsIsFrozenWhileThePointerIsInTheTable(Browser browser) {
    var context = applications.plain("shop-2");
    applications.member("shop-3", context);
    browser.go(Applications.url(context));
    browser.awaitVerdict("2 members, all healthy");
    var table = browser.driver().findElement(By.cssSelector("#members table"));
    new Actions(browser.driver()).moveToElement(table).perform();

    applications.member("shop-1", context);
    browser.await(() -> names(browser).size() == 3);
    assertThat(names(browser)).containsExactly("shop-2", "shop-3", "shop-1");
    browser.await(() -> browser.text("main").contains("order is out of date, sort again"));

    browser.script(
        "[...document.querySelectorAll('button')]"
            + ".find(b => b.textContent.includes('sort again')).click()");
    browser.await(() -> names(browser).equals(List.of("shop-1", "shop-2", "shop-3")));
    browser.assertQuiet();
  }

  @SuppressWarnings("unchecked")
  private static List<String> names(Browser browser) {
    return (List<String>)
        browser.script(
            "return [...document.querySelectorAll('tbody button.row')].map(b =>"
                + " b.textContent.trim())");
  }

  @Test
  void withTrafficSwitchedOffNothingMovesAndNoButtonPretends(Browser browser) {
    var context = applications.plain("shop-1", "--memberlist.ui.traffic=false");
    applications.member("shop-2", context);
    browser.screen(1440, 1000, Browser.MOVING);
    browser.go(Applications.url(context));
    browser.awaitVerdict("2 members, all healthy");

    assertThat(browser.all("#motion")).isEmpty();
    assertThat(browser.all("#last-second")).isEmpty();
    browser.assertQuiet();
  }

  @Test
  void anIncidentIsToldFromThePingThatWasNotAnswered(Browser browser) {
    // one helper is drawn blindly, and one time in forty not found; more of them are sought
    var context = applications.plain("shop-1", "--memberlist.indirect-checks=2");
    applications.member("shop-2", context);
    var victim = applications.member("shop-3", context);
    browser.go(Applications.url(context));
    browser.awaitVerdict("3 members, all healthy");
    victim.shutdown();

    browser.awaitVerdict("2 of 3 here. shop-3 missing since ");
    browser.await(() -> browser.text("#story").contains("shop-3 is missing"));
    assertThat(browser.text("#story"))
        .contains("shop-1 waited", "shop-3 is suspected", "to answer")
        .containsSubsequence("did not answer a ping", "Others tried", "shop-2", "declared failed");
    assertThat(browser.text("#figures")).contains("Updates take");
    browser.assertQuiet();
  }

  @Test
  void seedsThatDoNotAnswerStandInThePicture(Browser browser) {
    var context =
        applications.plain("shop-1", "--memberlist.join.seeds=127.0.0.1:1," + UNKNOWN_HOST);
    browser.go(Applications.url(context));
    browser.awaitVerdict("Alone so far – no seed has answered");
    browser.await(() -> browser.text("#picture .stage").contains("next attempt in"));

    assertThat(browser.all("#picture .seed")).hasSize(2);
    browser.await(() -> browser.text("#picture .stage").contains("connection refused"));
    browser.assertAccessible();
    browser.assertQuiet();
  }

  @Test
  void aSeedWithAnotherKeyHasAnsweredAndTheProblemIsLegible(Browser browser) {
    var seed = applications.plain("shop-1", "--memberlist.secret-key=MDEyMzQ1Njc4OWFiY2RlZg==");
    var context =
        applications.plain(
            "shop-2",
            "--memberlist.secret-key=MDAwMTAyMDMwNDA1MDYwNw==",
            "--memberlist.join.seeds=" + Applications.seed(seed));
    browser.screen(1280, 800, Browser.STILL);
    browser.go(Applications.url(context));

    browser.awaitVerdict("a seed has answered, but the join failed");
    browser.await(() -> browser.row("shop-2").contains("could not join"));

    browser.save("other-key");
    assertThat(browser.text("#verdict")).contains("could not decrypt");
    assertThat(browser.row("shop-2")).doesNotContain("...");
    var label = browser.all(".node text").getFirst().getRect();
    assertThat(browser.all(".seed-next").getFirst().getRect().y)
        .isGreaterThanOrEqualTo(label.y + label.height);
  }

  @Test
  void onAPhoneEveryCardHasTheWholeWidth(Browser browser) {
    var context = applications.plain("shop-1");
    applications.member("shop-2", context);
    browser.screen(390, 844, Map.of());
    browser.go(Applications.url(context));
    browser.awaitVerdict("2 members, all healthy");

    assertThat(
            browser.script(
                """
                const cards = document.querySelectorAll('main > section:not([hidden]), #side > section:not([hidden])');
                return [...cards].filter((card) => card.offsetWidth < 340).map((card) => card.id);\
                """))
        .as("narrow cards")
        .isEqualTo(List.of());
    browser.assertAccessible();
  }

  @Test
  void openPagesAreToldGoodbye(Browser browser) {
    var listening =
        """
        window.EventSource = class extends window.EventSource {
          constructor(url) {
            super(url);
            this.addEventListener('bye', (event) => { window.goodbye = event.data; });
          }
        };\
        """;
    var context = applications.plain("shop-1", "--server.shutdown=graceful");
    browser.runBeforePages(listening);
    browser.go(Applications.url(context));
    browser.awaitVerdict("Alone");

    context.close();

    browser.await(
        () -> browser.script("return window.goodbye ?? ''").toString().contains("shutdown"));
    browser.await(() -> browser.text("#bar").contains("lost"));
  }

  @Test
  void aHiddenPageGivesItsStreamBackAndOpensItAgainWhenSeen(Browser browser) {
    var soon =
        """
        const later = window.setTimeout;
        window.setTimeout = (task, ms, ...rest) => later(task, ms === 30_000 ? 0 : ms, ...rest);\
        """;
    var context = applications.plain("shop-1");
    var hub = context.getBean(UiHub.class);
    browser.runBeforePages(soon);
    browser.go(Applications.url(context));
    browser.awaitVerdict("Alone");
    assertThat(hub.openPages()).isEqualTo(1);

    hide(browser, true);
    browser.await(() -> hub.openPages() == 0);

    hide(browser, false);
    browser.await(() -> hub.openPages() == 1);
    browser.await(() -> browser.text("header").contains("● live"));
    assertThat(browser.text("#bar")).isEmpty();
  }

  private static void hide(Browser browser, boolean hidden) {
    browser.script(
        "Object.defineProperty(document, 'hidden', { value: arguments[0], configurable: true });"
            + "document.dispatchEvent(new Event('visibilitychange'))",
        hidden);
  }

  @Test
  void ofANodeThatWasStoppedTheLastRecordsStay(Browser browser) {
    var context = applications.plain("shop-1");
    applications.member("shop-2", context);
    browser.go(Applications.url(context));
    browser.awaitVerdict("2 members, all healthy");

    context.getBean(Memberlist.class).shutdown();

    browser.awaitVerdict("This node is stopped");
    browser.await(() -> browser.text("#members").contains(", as of "));
    assertThat(browser.row("shop-2")).contains("Alive");
    browser.assertAccessible();
  }

  @Test
  void theKeysAreExplainedAndSingleOnesCanBeSwitchedOff(Browser browser) {
    var context = applications.plain("shop-1");
    browser.screen(1440, 1000, Browser.MOVING);
    browser.go(Applications.url(context));
    browser.awaitVerdict("Alone");
    var keys = new Actions(browser.driver());

    keys.sendKeys("?").perform();
    browser.await(() -> browser.text("#help").contains("filter the members"));
    browser.assertAccessible();
    browser.click("#single-keys");
    keys.sendKeys(Keys.ESCAPE).perform();
    browser.await(
        () -> browser.script("return document.getElementById('help').open").equals(false));

    keys.sendKeys("m").sendKeys("?").perform();
    assertThat(browser.script("return document.getElementById('help').open")).isEqualTo(false);
    assertThat(browser.text("#motion")).isEqualTo("Animation: on");
    assertThat(browser.script("return Object.keys(localStorage)"))
        .isEqualTo(List.of("memberlist.keys"));
    browser.assertQuiet();
  }
}
