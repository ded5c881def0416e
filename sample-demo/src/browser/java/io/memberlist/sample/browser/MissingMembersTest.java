package io.memberlist.sample.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.sample.Sample;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** In the hour after a failure: members forget the records of the dead soon, the page does not. */
@ExtendWith(SharedBrowser.class)
class MissingMembersTest {

  private Sample sample;

  private void start(Browser browser, String... more) {
    var arguments = Stream.of("--sample.demo-nodes=4", "--memberlist.gossip-to-the-dead-time=1s");
    sample =
        Sample.start("sample-1", Stream.concat(arguments, Stream.of(more)).toArray(String[]::new));
    browser.go(sample.url());
    browser.awaitVerdict("5 members, all healthy");
    browser.awaitControls();
  }

  @AfterEach
  void stop() {
    sample.close();
  }

  private void awaitRecords(Browser browser, int records) {
    browser.await(() -> sample.memberlist().allNodes().size() == records);
  }

  @Test
  void aMemberThatFailedStaysUntilItIsBack(Browser browser) {
    start(browser);
    browser.command("kill", "demo-2");
    // at once, while the others still take it for alive
    assertThat(browser.content(".node[data-name=demo-2]")).contains("stopped; nobody knows yet");
    assertThat(browser.all(".node.stopped")).hasSize(1);

    awaitRecords(browser, 4);
    browser.awaitVerdict("4 of 5 here. demo-2 missing since ");
    assertThat(browser.text("#verdict")).contains("could not reach it", "Next: ");
    assertThat(browser.all("#verdict-text a[href='#m=demo-2']")).hasSize(1);
    assertThat(browser.driver().getTitle()).isEqualTo("✕ 1 missing – sample");
    assertThat(browser.all("link[rel=icon][href='icon-dead.svg']")).hasSize(1);
    assertThat(browser.all(".node")).hasSize(5);
    assertThat(browser.content(".node.dead")).contains("demo-2", "missing ");
    assertThat(browser.row("demo-2")).contains("Missing");
    assertThat(browser.content("#figures")).contains("1 missing");
    browser.assertAccessible();

    browser.await(() -> browser.text("#tour-head").startsWith("2/5 Pause one"));
    replay(browser);

    browser.command("start", "demo-2");
    browser.awaitVerdict("5 members, all healthy");
    browser.await(() -> browser.text("#story").contains("demo-2 is back"));
    assertThat(browser.content("#incident")).contains("demo-2: back after ");
    assertThat(browser.driver().getTitle()).isEqualTo("5 members – sample");
    browser.assertQuiet();
  }

  /** Step by step: who did not answer, and who told whom. */
  private static void replay(Browser browser) {
    browser.click("#replay-start");
    browser.click("#replay-play");
    browser.nextFrame();
    assertThat(browser.text("#replay-play")).isEqualTo("Play");
    var told = new StringBuilder();
    while (!browser.text("#replay p").contains("Everybody knows")) {
      var before = browser.text("#replay .soft");
      browser.click("#replay [aria-label='Step forward']");
      browser.await(() -> !browser.text("#replay .soft").equals(before));
      told.append(browser.text("#replay p")).append('\n');
      assertThat(told.length()).isLessThan(10_000);
    }
    assertThat(told.toString())
        .containsSubsequence("did not answer a ping", "is suspected", "is missing")
        .containsPattern("(sample|demo)-\\d told (sample|demo)-\\d");
    browser.assertAccessible();
    browser.click("#replay-end");
    browser.await(() -> browser.all("#replay").isEmpty());
  }

  @Test
  void aPartitionIsOneIncidentAndBothHalvesStay(Browser browser) {
    start(browser);
    browser.command("cut");
    // the wall falls at once
    assertThat(browser.all(".cutline")).hasSize(1);

    awaitRecords(browser, 3);
    browser.awaitVerdict("Two groups do not see each other since ");
    assertThat(browser.all(".node")).hasSize(5);
    assertThat(browser.all(".node.dead")).hasSize(2);
    assertThat(browser.all("#incident option")).hasSize(1);
    assertThat(browser.text("#incident")).contains("demo-3 and demo-4: missing");
    assertThat(browser.text("#story .steps")).startsWith(browser.text("#story .steps time"));
    assertThat(browser.text("#story .steps")).contains("You cut the network");

    browser.command("heal");
    browser.awaitVerdict("5 members, all healthy");
    browser.await(() -> browser.text("#incident").contains("back after "));
    // It may also name members that the other side has accused. A busy machine may be suspected
    // for a moment, which is another incident.
    assertThat(browser.text("#incident")).containsOnlyOnce("back after ");
    browser.assertQuiet();
  }

  @Test
  void theWallStaysWhileTheCutIsOnItsWay(Browser browser) {
    browser.runBeforePages(
        """
        window.polls = 0;
        const send = window.fetch;
        window.fetch = (url, command) => (command ? new Promise(() => {}) : send(url).finally(() => { polls += 1; }));\
        """);
    start(browser);

    browser.command("cut");
    browser.script("polls = 0");
    browser.await(() -> browser.script("return polls >= 2").equals(true));

    assertThat(browser.all(".cutline")).hasSize(1);
  }

  /** The second click at the same place is for the same member. */
  @Test
  void aSecondClickNeverHitsAnotherMember(Browser browser) {
    start(browser);
    browser.command("kill", "demo-2");
    browser.clickMember("demo-2");

    browser.await(() -> browser.text("#menu").contains("Start again"));
    assertThat(browser.text("#menu")).doesNotContain("Kill");
    browser.awaitVerdict("demo-2 missing since ");
    assertThat(sample.memberlist().numMembers()).isEqualTo(4);
  }

  @Test
  void aSecondClickOnTheTourKillsNobodyElse(Browser browser) {
    start(browser);
    browser.await(() -> browser.text("#tour-do").equals("Kill demo-1"));

    // the second click comes in the first frame that shows the effect of the first
    browser
        .driver()
        .executeAsyncScript(
            """
            const click = () => document.getElementById('tour-do').click();
            click();
            requestAnimationFrame(() => { click(); arguments[0](); });\
            """);

    browser.await(() -> browser.text("#tour-head").startsWith("2/5"));
    assertThat(sample.get("/demo").body()).containsOnlyOnce("killed");
  }

  @Test
  void aDismissedMemberLeavesThePageAndItsIncidentStays(Browser browser) {
    start(browser);
    browser.command("kill", "demo-2");
    awaitRecords(browser, 4);
    browser.awaitVerdict("demo-2 missing since ");
    assertThat(sample.get("/actuator/memberlist").body()).contains("demo-2");
    assertThat(sample.get("/actuator/health").body()).contains("demo-2");

    sample.memberlist().forget("demo-2");

    browser.awaitVerdict("4 members, all healthy");
    assertThat(browser.all(".node")).hasSize(4);
    assertThat(sample.get("/actuator/health").body()).doesNotContain("demo-2");
    assertThat(browser.content("#incident")).contains("demo-2");
    browser.await(() -> browser.content("#chart-rates .swatches").contains("incident"));
  }

  @Test
  void aDoubleClickDismissesOneMemberAndItsNameStaysText(Browser browser) {
    start(browser, "--spring.profiles.active=admin");
    var name = "<b>a/b;%+&name=c";
    try (var odd =
        Memberlist.create(Config.local().name(name).bindAddr("127.0.0.1").bindPort(0).build())) {
      odd.join(List.of(sample.address()));
      browser.awaitVerdict("6 members, all healthy");
    }
    browser.command("kill", "demo-2");
    browser.await(() -> browser.all("#dismiss button").size() == 2);
    assertThat(browser.text("#dismiss")).contains("Dismiss " + name);

    var click =
        "[...document.querySelectorAll('#dismiss button')].find((e) => e.textContent.includes(arguments[0]))"
            + ".dispatchEvent(new MouseEvent('click', { detail: arguments[1] }))";
    browser.script(click, "demo-2", 2);
    browser.script(click, name, 1);

    browser.await(() -> !browser.content("#members").contains(name));
    assertThat(sample.memberlist().missing()).map(Node::name).containsExactly("demo-2");
    browser.assertQuiet();
  }

  @Test
  void aMemberThatHasLeftTheListHasNoViewAndCanBeStartedAgain(Browser browser) {
    start(browser);
    browser.command("leave", "demo-2");
    browser.await(() -> browser.all(".node").size() == 4);
    assertThat(browser.content("#seen-from")).doesNotContain("demo-2");

    browser.command("start");

    browser.awaitVerdict("5 members, all healthy");
    assertThat(browser.content("#seen-from")).contains("demo-2");
  }

  @Test
  void aMemberThatRejoinHasGivenUpLeavesThePage(Browser browser) {
    start(browser, "--memberlist.rejoin.interval=1s", "--memberlist.rejoin.forget-after=2s");

    browser.command("kill", "demo-2");

    browser.awaitVerdict("4 members, all healthy");
    assertThat(browser.all(".node")).hasSize(4);
    assertThat(browser.content("#incident")).contains("demo-2");
  }
}
