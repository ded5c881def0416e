package io.memberlist.sample.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.Ownership;
import io.memberlist.sample.Sample;
import io.memberlist.sample.ShardController;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** What an application builds on the member list, as the page shows it. */
@ExtendWith(SharedBrowser.class)
class ShardsAndEventsTest {

  /** For each tile, in the order of their numbers, the member that it is drawn nearest to. */
  private static final String NEAREST =
      """
      const middle = (e) => { const b = e.getBoundingClientRect(); return [b.x + b.width / 2, b.y + b.height / 2]; };
      const away = (a, b) => Math.hypot(...middle(a).map((v, i) => v - middle(b)[i]));
      return [...document.querySelectorAll('.shard')].sort((a, b) => a.textContent - b.textContent).map((tile) =>
        [...document.querySelectorAll('.node .disc')].sort((a, b) => away(a, tile) - away(b, tile))[0].parentNode.dataset.name);\
      """;

  @RegisterExtension final Applications applications = new Applications();

  /** An application with the starter and no code. */
  @EnableAutoConfiguration
  static class Bare {}

  @Test
  void shardsMoveFromAKilledMemberAndAnEventReachesTheOthers(Browser browser) {
    try (var sample = Sample.start("sample-1", "--sample.demo-nodes=3")) {
      browser.go(sample.url());
      browser.awaitControls();
      awaitShardsOn(browser, sample, "sample-1", "demo-1", "demo-2", "demo-3");

      browser.command("kill", "demo-2");
      awaitShardsOn(browser, sample, "sample-1", "demo-1", "demo-3");
      assertThat(browser.row("demo-1")).containsPattern("orders: \\d+, \\d+, \\d+, \\d+");
      assertThat(browser.row("demo-2")).contains("Missing").doesNotContain("orders");

      browser.command("send", "demo-1");
      browser.await(() -> browser.content(".feed").contains("demo-1 sent “hello”"));
      assertThat(browser.content(".feed")).contains("by 3 of 3: sample-1, demo-1, demo-3");
      assertThat(label(browser, "demo-3")).contains("€");

      browser.command("start", "demo-2");
      awaitShardsOn(browser, sample, "sample-1", "demo-1", "demo-2", "demo-3");
      browser.command("leave", "demo-3");
      awaitShardsOn(browser, sample, "sample-1", "demo-1", "demo-2");
      browser.assertQuiet();
    }
  }

  @Test
  void anyApplicationShowsItsShardsAndNothingWhileItHasNone(Browser browser) {
    var application =
        applications.run(Bare.class, "--memberlist.name=shop-1", "--server.address=127.0.0.1");
    browser.go(Applications.url(application));
    browser.await(() -> !browser.row("shop-1").isEmpty());

    assertThat(browser.content("main")).doesNotContainIgnoringCase("shard");
    assertThat(application.getBeanFactory().getSingletonNames())
        .doesNotContain("memberlistNodeOwnership");

    var ownership = application.getBean(Ownership.class);
    ownership.shards("mail", 3);
    ownership.shards("outbox", 1000);
    browser.await(() -> browser.row("shop-1").contains("outbox: 1,000 shards"));
    assertThat(browser.row("shop-1")).contains("mail: 0, 1, 2");
    assertThat(tiles(browser)).containsExactly("0", "1", "2");

    browser.all("#shards option").get(1).click();
    browser.await(() -> tiles(browser).equals(List.of("×1000")));
    browser.screen(
        390, 844, Map.of("prefers-color-scheme", "dark", "prefers-reduced-motion", "reduce"));
    browser.await(() -> browser.all("#picture-head.hidden").size() == 1);
    browser.assertFits();
    browser.assertAccessible();
    browser.assertQuiet();
  }

  /** Waits until these members own the shards, and each tile is drawn at its real owner. */
  private static void awaitShardsOn(Browser browser, Sample sample, String... members) {
    var shards = ShardController.orders(sample.bean(Ownership.class));
    browser.await(() -> {
      var owners =
          IntStream.range(0, shards.count())
              .mapToObj(shard -> shards.ownerOf(shard).map(node -> node.name()).orElse(""))
              .toList();
      return Set.copyOf(owners).equals(Set.of(members)) && owners.equals(browser.script(NEAREST));
    });
  }

  private static String label(Browser browser, String member) {
    return browser.content(".node[data-name=" + member + "] text");
  }

  private static List<String> tiles(Browser browser) {
    return browser.all(".shard text").stream().map(tile -> tile.getText()).toList();
  }
}
