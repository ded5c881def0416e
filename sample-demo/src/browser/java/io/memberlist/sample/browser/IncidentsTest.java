package io.memberlist.sample.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.spring.internal.ui.Recorders;
import io.memberlist.spring.internal.ui.ViewRecorder;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** Incidents in a busy cluster. The tests report the events themselves, so no timeout must pass. */
@ExtendWith(SharedBrowser.class)
class IncidentsTest {

  /** The one of the first hundred that {@link ManyMembers} lists as missing. */
  private static final Node FAILED = ManyMembers.node(96, NodeState.DEAD, 1);

  /** The charts with a vertical red line. The hue tells it from gossip, which is magenta. */
  private static final String MARKED =
      """
      return [...document.querySelectorAll('.chart canvas')].filter((canvas) => {
        const { width, height } = canvas;
        const { data } = canvas.getContext('2d').getImageData(0, 0, width, height);
        const red = new Array(width).fill(0);
        for (let i = 0; i < width * height; i += 1) {
          const [r, g, b] = data.subarray(4 * i, 4 * i + 3);
          if (r - g > 40 && b - g < 0.45 * (r - g)) red[i % width] += 1;
        }
        return red.some((pixels) => pixels > height / 5);
      }).map((canvas) => canvas.closest('.chart').id);\
      """;

  @RegisterExtension final Applications applications = new Applications();

  private ViewRecorder recorder;

  @BeforeEach
  void open(Browser browser) {
    var context =
        applications.run(
            ManyMembers.class,
            "--members=100",
            "--change-micros=3600000000",
            "--memberlist.ui.enabled=true",
            "--memberlist.ui.path=/");
    recorder = context.getBean(Recorders.class).of("node-000");
    browser.go(Applications.url(context));
    browser.awaitVerdict("node-096 missing");
  }

  @Test
  void aBurstOfJoinsDoesNotPushAFailureOut(Browser browser) {
    recorder.notifyLeave(FAILED);

    // in two halves, or the server would trim the burst and the page's list never overflow
    join(100, 150);
    awaitEvent(browser, "node-149 joined");
    join(150, 200);

    assertThat(awaitEvent(browser, "node-199 joined"))
        .contains("node-096 is missing")
        .doesNotContain("node-100");
    browser.driver().navigate().refresh();
    assertThat(awaitEvent(browser, "node-199 joined"))
        .as("after a reload")
        .contains("node-096 is missing");
  }

  /** Each then announces its tags, as applications do, so the joins are not merged into one row. */
  private void join(int from, int to) {
    for (int member = from; member < to; member++) {
      recorder.notifyJoin(ManyMembers.node(member, NodeState.ALIVE, 1));
      recorder.notifyUpdate(ManyMembers.node(member, NodeState.ALIVE, 2));
    }
  }

  private static String awaitEvent(Browser browser, String text) {
    browser.await(() -> browser.content(".feed").contains(text));
    return browser.content(".feed");
  }

  @Test
  void aRollingRestartDoesNotPushAnOpenIncidentOut(Browser browser) {
    recorder.notifyLeave(FAILED);

    // in two halves, so that the page's list overflows as well as the server's
    leave(browser, 100, 115);
    leave(browser, 115, 130);

    assertThat(browser.all("#incident option")).hasSize(20);
    assertThat(browser.content(".steps")).contains("node-096 is missing");
    browser.driver().navigate().refresh();
    browser.awaitVerdict("node-096 missing");
    assertThat(browser.content(".steps")).as("after a reload").contains("node-096 is missing");

    browser.all("#incident option").get(0).click();
    browser.await(() -> browser.content(".steps").contains("node-129 left"));
  }

  private void leave(Browser browser, int from, int to) {
    for (int member = from; member < to; member++) {
      recorder.notifyLeave(ManyMembers.node(member, NodeState.LEFT, 1));
    }
    browser.await(() -> browser.content("#incident").contains("node-" + (to - 1)));
  }

  @Test
  void aLongIncidentShowsItsLatestStepAndAReplayReturnsTheFocus(Browser browser) {
    recorder.notifySuspect(FAILED, List.of("node-007"));
    browser.await(() -> browser.content(".steps").contains("node-096 is suspected"));
    for (int i = 0; i < 8; i++) {
      recorder.notifyRecover(FAILED);
      recorder.notifySuspect(FAILED, List.of("node-007"));
    }
    recorder.notifyLeave(FAILED);
    browser.await(() -> browser.content(".steps").contains("node-096 is missing"));

    var course = browser.all(".course").getFirst().getRect();
    var latest = browser.all(".steps li").getLast().getRect();
    assertThat(latest.y).isBetween(course.y, course.y + course.height - latest.height + 1);

    browser.click("#replay-start");
    browser.await(() -> !browser.all("#replay-end").isEmpty());
    browser.all("#replay-end").getFirst().sendKeys(Keys.ENTER);
    browser.await(() -> browser.all("#replay").isEmpty());
    assertThat(browser.all("#picture:focus-within")).hasSize(1);
  }

  @Test
  void theChartsMarkAnIncident(Browser browser) {
    browser.await(() -> browser.content("#chart-rates").contains("in the last second"));
    assertThat(browser.script(MARKED)).isEqualTo(List.of());

    recorder.notifyLeave(FAILED);

    browser.await(() -> browser.script(MARKED).equals(List.of("chart-rates", "chart-rtt")));
  }

  @Test
  void aReplayHighlightsOnlyThoseWhoCarriedTheNews(Browser browser) {
    recorder.notifySuspect(FAILED, List.of("node-007"));

    browser.click("#replay-start");

    browser.await(() -> !browser.all("#replay").isEmpty());
    assertThat(browser.all(".node:not(.faded)"))
        .extracting(node -> node.getDomAttribute("data-name"))
        .containsExactlyInAnyOrder("node-096", "node-007", "node-000");
  }

  @Test
  void inACrowdTheFocusedMemberIsNamedAndKeepsTheFocus(Browser browser) {
    var member = ".node[data-name=node-042]";
    assertThat(browser.content(member)).isBlank();

    browser.script("document.querySelector(arguments[0]).focus()", member);

    browser.await(() -> browser.content(member).contains("node-042"));
    assertThat(browser.all(member + ":focus")).hasSize(1);
  }
}
