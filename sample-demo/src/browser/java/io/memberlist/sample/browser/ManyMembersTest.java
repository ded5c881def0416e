package io.memberlist.sample.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.By;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** J15: hundreds of members, 20 changes and 200 messages a second. */
class ManyMembersTest {

  private static final Logger log = LoggerFactory.getLogger(ManyMembersTest.class);
  private static final int SECONDS = 10;

  /** Counts events of the stream. */
  private static final String COUNTING =
      """
      window.told = {};
      window.EventSource = class extends window.EventSource {
        constructor(url) {
          super(url);
          ['state', 'patch', 'traffic', 'rates'].forEach((name) =>
            this.addEventListener(name, () => { told[name] = (told[name] ?? 0) + 1; }));
        }
      };\
      """;

  /** What arrives in some seconds. */
  private static final String WATCHING =
      """
      const [seconds, done] = arguments;
      const before = { ...told };
      setTimeout(() => done({
        patches: told.patch - before.patch, traffic: told.traffic - before.traffic,
        states: told.state, elements: document.querySelectorAll('*').length,
      }), 1000 * seconds);\
      """;

  @RegisterExtension final Applications applications = new Applications();

  private Browser page(int members) {
    var url = ManyMembers.page(applications, members);
    var browser = Browser.open(url, 1440, 1000, Map.of(), COUNTING);
    browser.await(() -> browser.text("#members").contains(members + " in all"));
    browser.await(browser::painted);
    return browser;
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Number> watch(Browser browser) {
    browser.driver().manage().timeouts().scriptTimeout(Duration.ofMinutes(2));
    return (Map<String, Number>) browser.driver().executeAsyncScript(WATCHING, SECONDS);
  }

  @Test
  void hundredsOfMembersNeedFewUpdatesAndStayReadable() {
    try (var browser = page(500)) {
      double before = browser.heapMegabytes();
      var many = watch(browser);
      double growth = browser.heapMegabytes() - before;
      log.info("500 members: {}, heap +{} MB", many, growth);

      assertThat(many.get("patches").longValue()).isBetween(2L, 4L * SECONDS + 4);
      assertThat(many.get("traffic").longValue()).isBetween(2L, 4L * SECONDS + 4);
      assertThat(many.get("states").longValue()).isEqualTo(1);
      assertThat(many.get("elements").longValue()).isBetween(500L, 20_000L);
      assertThat(growth).isLessThan(20);

      assertThat(browser.all("#members tbody tr")).hasSize(60);
      assertThat(browser.all("#picture .node")).hasSize(500);
      assertThat(browser.all("#picture .node.suspect text, #picture .node.dead text"))
          .as("names of those with a problem")
          .hasSize(8);
      assertThat(browser.text("#verdict-text"))
          .isEqualTo("3 of 500 members are suspected: node-149, node-299 and node-449");
      browser.await(() -> browser.text("#story").contains("members changed their tags"));
      assertThat(browser.all("#story .feed li").size()).as("entries of one run").isLessThan(10);
      browser.driver().findElement(By.id("filter")).sendKeys("node-123");
      browser.await(() -> browser.all("#members tbody tr").size() == 1);
      browser.assertAccessible();
      browser.assertQuiet();
    }
  }
}
