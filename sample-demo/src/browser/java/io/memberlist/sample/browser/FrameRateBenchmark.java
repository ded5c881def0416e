package io.memberlist.sample.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How smoothly the page draws a large cluster. Other work on the machine distorts the ratio. */
class FrameRateBenchmark {

  private static final Logger log = LoggerFactory.getLogger(FrameRateBenchmark.class);

  private static final String FRAMES_IN_TEN_SECONDS =
      """
      const [done] = arguments;
      const end = performance.now() + 10000;
      let frames = 0;
      const step = (now) => {
        frames++;
        if (now < end) requestAnimationFrame(step); else done(frames);
      };
      requestAnimationFrame(step);\
      """;

  @RegisterExtension final Applications applications = new Applications();

  @Test
  void hundredsOfMembersGetHalfTheFramesOfADozenOrMore() {
    long few = frames(12);
    long many = frames(500);

    log.info("Frames with 12 members: {}, with 500: {}", few, many);
    assertThat(many).isGreaterThan(few / 2);
  }

  private long frames(int members) {
    var url = ManyMembers.page(applications, members);
    try (var browser = Browser.open(url, 1440, 1000, Map.of())) {
      browser.await(() -> browser.text("#members").contains(members + " in all"));
      browser.await(browser::painted);
      browser.driver().manage().timeouts().scriptTimeout(Duration.ofMinutes(2));
      return (Long) browser.driver().executeAsyncScript(FRAMES_IN_TEN_SECONDS);
    }
  }
}
