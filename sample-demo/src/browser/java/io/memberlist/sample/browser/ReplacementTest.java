package io.memberlist.sample.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.sample.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** After a crash, the page of any instance says who is gone and what waits for that. */
@ExtendWith(SharedBrowser.class)
class ReplacementTest {

  private static final String SECRET = "--memberlist.secret-key=MDEyMzQ1Njc4OWFiY2RlZg==";
  private static final String NEW_KEY = "{\"key\":\"MDAwMTAyMDMwNDA1MDYwNw==\"}";
  private static final String ADMIN = "--spring.profiles.active=admin";

  /** Collects every headline from now on, also one that is shown for a single frame. */
  private static final String LISTEN =
      """
      window.said = new Set();
      const verdict = document.getElementById('verdict');
      new MutationObserver(() => said.add(verdict.textContent)).observe(verdict, { subtree: true, childList: true, characterData: true });\
      """;

  private final List<Sample> running = new ArrayList<>();

  /** The first instance is the seed of all others. */
  private Sample start(String name, String... further) {
    var seed = running.stream().limit(1).map(first -> "--memberlist.join.seeds=" + first.address());
    var common = Stream.of(SECRET, "--memberlist.gossip-to-the-dead-time=1s");
    var sample =
        Sample.start(
            name,
            Stream.of(common, seed, Stream.of(further))
                .flatMap(each -> each)
                .toArray(String[]::new));
    running.add(sample);
    return sample;
  }

  @AfterEach
  void stop() {
    running.reversed().forEach(Sample::close);
  }

  private static void crash(Browser browser, Sample victim, Sample witness) {
    var name = victim.memberlist().config().name();
    browser.await(() -> witness.memberlist().node(name).isPresent());
    victim.memberlist().shutdown();
    browser.await(() -> witness.memberlist().node(name).isEmpty());
  }

  @Test
  void theKeyCanBeChangedFromWhatTheReplacementsPageSays(Browser browser) {
    var first = start("first", ADMIN);
    start("second", ADMIN);
    crash(browser, start("third", ADMIN), first);
    var fourth = start("fourth", ADMIN);
    browser.screen(1280, 800, Browser.STILL);
    browser.go(fourth.url());

    browser.await(() ->
        browser
            .text("#verdict")
            .contains(
                "third failed and has been replaced; the key cannot be changed until you dismiss it"));
    assertThat(rotate(fourth)).isEqualTo(409);
    browser.save("replaced");
    browser.screen(375, 667, Browser.STILL);
    browser.click("#verdict a[href='#dismiss']");
    browser.nextFrame();
    browser.save("replaced");
    browser.assertAccessible();
    browser.click("#dismiss button");
    browser.await(() -> !browser.text("#verdict").contains("third"));

    browser.await(() -> rotate(fourth) == 200);
    assertThat(first.memberlist().keyring().orElseThrow().size()).isEqualTo(2);
    browser.assertQuiet();
  }

  private static int rotate(Sample instance) {
    return instance
        .post("/actuator/memberlist/cluster-keys", "application/json", NEW_KEY)
        .statusCode();
  }

  @Test
  void theDemoDismissesWithoutTheEndpointsOperations(Browser browser) {
    var demo = start("first", "--sample.demo-nodes=2");
    crash(browser, start("second"), demo);
    start("third");
    browser.go(demo.url());
    browser.awaitVerdict("4 members, all healthy");

    browser.command("key");
    browser.await(() -> browser.text("#notes").contains("'second' is missing"));
    browser.click("#dismiss button");
    browser.await(() -> browser.all("#dismiss").isEmpty());
    browser.command("key");

    browser.await(() -> browser.text("#story").contains("now encrypting with key"));
    assertThat(demo.command("DELETE", "/demo/members?name=third", "{}").statusCode())
        .isEqualTo(409);
    assertThat(demo.command("DELETE", "/demo/members?name=nobody", "{}").statusCode())
        .isEqualTo(404);
  }

  @Test
  void bothPagesNameTheOneThatIsStillDeadAndTurnGreenAtOnce(Browser browser) {
    var first = start("first", ADMIN);
    var second = start("second");
    var third = start("third");
    crash(browser, second, first);
    crash(browser, third, first);
    browser.screen(1280, 800, Browser.STILL);

    browser.go(start("second").url());
    browser.awaitVerdict("2 of 3 here. third missing since ");
    assertThat(browser.text("#verdict")).contains("first saw it fail");
    assertThat(browser.row("third")).contains("Missing");
    browser.save("reported");
    browser.go(first.url());
    browser.awaitVerdict("2 of 3 here. third missing since ");
    assertThat(browser.text("#figure-failure")).contains("≤ ");

    browser.script(LISTEN);
    browser.click("#dismiss button");
    browser.awaitVerdict("2 members, all healthy");
    assertThat(browser.script("return [...said].join()"))
        .asString()
        .doesNotContain("not been replaced");
  }
}
