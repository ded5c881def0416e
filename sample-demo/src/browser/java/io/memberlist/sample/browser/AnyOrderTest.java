package io.memberlist.sample.browser;

import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Node;
import io.memberlist.sample.Sample;
import io.memberlist.spring.internal.ui.ClusterViews;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.openqa.selenium.interactions.Actions;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The demo's controls, one after another. Choose other clicks with {@code -Dseed} and {@code
 * -Dclicks}.
 */
@ExtendWith(SharedBrowser.class)
class AnyOrderTest {

  private static final JsonMapper JSON = new JsonMapper();

  private static final String PICTURE =
      """
      const states = { dead: 'DEAD', suspect: 'SUSPECT', left: 'LEFT' };
      return Object.fromEntries([...document.querySelectorAll('.node')].map((e) => [e.dataset.name, states[e.classList[1]] ?? 'ALIVE']));\
      """;

  private static final String TABLE =
      """
      const states = { Missing: 'DEAD', Suspected: 'SUSPECT', Left: 'LEFT', Alive: 'ALIVE' };
      return Object.fromEntries([...document.querySelectorAll('#members tbody tr')]
        .map((e) => [e.querySelector('.row').textContent, states[e.querySelector('.state').textContent.trim()] ?? 'other']));\
      """;

  private static final String PRICES =
      """
      return Object.fromEntries([...document.querySelectorAll('#demo-price tbody tr')].map((e) => [e.dataset.name, e.querySelector('.price').textContent]));\
      """;

  private static final String OWNER_IN_PICTURE =
      "return [...document.querySelectorAll('.shard')].find((e) => e.textContent.trim() === arguments[0])?.dataset.owner";
  private static final String KEY = "tenant-17";
  private static final Pattern LOOKUP = Pattern.compile("belongs to (\\S+), in shard (\\d+)");

  private Sample sample;
  private int cents = 420;

  @BeforeEach
  void start(Browser browser) {
    sample =
        Sample.start(
            "sample-1", "--sample.demo-nodes=4", "--memberlist.gossip-to-the-dead-time=5s");
    browser.screen(1280, 800, Browser.STILL);
    browser.go(sample.url());
    browser.awaitVerdict("5 members, all healthy");
    browser.awaitControls();
  }

  @AfterEach
  void stop() {
    sample.close();
  }

  @Test
  void afterRandomClicksThePageAgreesWithTheEndpoint(Browser browser) {
    long seed = Long.getLong("seed", 1);
    var random = new Random(seed);
    var clicks = new ArrayList<String>();
    for (int i = 0; i < Integer.getInteger("clicks", 10); i++) {
      var possible = possibleClicks();
      clicks.add(possible.get(random.nextInt(possible.size())).apply(random));
      click(browser, clicks.get(i));
      settle(browser, "seed " + seed + ", after " + clicks);
    }
    assertEveryViewAgrees(browser, "seed " + seed + ", after " + clicks);
    if (demo().hasNonNull("cut")) {
      click(browser, "heal");
      settle(browser, "seed " + seed + ", after " + clicks + " and healing");
      assertEveryViewAgrees(browser, "seed " + seed + ", after " + clicks + " and healing");
    }
  }

  @Test
  void beyondACutThePageShowsWhatThatSideKnows(Browser browser) {
    click(browser, "cut");
    settle(browser, "after a cut");
    assertEveryViewAgrees(browser, "after a cut");

    browser.command("look", "demo-3");
    browser.await(() -> browser.row("demo-3").contains("this node"));

    assertThat(browser.all(".node.alive"))
        .map(node -> node.getDomAttribute("data-name"))
        .containsExactlyInAnyOrder("demo-3", "demo-4");
    assertThat(browser.text("#figure-health")).doesNotContain("problem");
    browser.script("scrollTo(0, 0)");
    browser.save("beyond");
  }

  @Test
  void aNewMemberIsOneChangeAndARestartedOneKnowsItsKillAndItsReturn(Browser browser) {
    browser.command("add");
    browser.await(() -> browser.content("#figure-change").contains("everyone knew: demo-5 joined"));
    assertThat(json("/state").path("spreads").findValuesAsString("what"))
        .doesNotHaveDuplicates()
        .doesNotContain("sample-1 joined");

    click(browser, "kill demo-2");
    settle(browser, "after a kill");
    click(browser, "start demo-2");
    settle(browser, "after a restart");
    lookFrom(browser, "demo-2");

    assertThat(browser.content("#incident"))
        .contains("demo-2: back after")
        .doesNotContain("notice", "missing");
    assertThat(browser.content(".steps"))
        .containsSubsequence("You killed demo-2", "You restarted demo-2", "demo-2 is back");
  }

  /** Looks from each living member, and ends with the view of the one that serves the page. */
  private void assertEveryViewAgrees(Browser browser, String history) {
    browser.script("document.getElementById('owner-key').value = arguments[0]", KEY);
    browser.click("#owner button");
    for (var member : nodes("running")) {
      lookFrom(browser, member);
      eventually(history + ", seen from " + member, () -> assertViewAgrees(browser, member));
    }
    lookFrom(browser, "sample-1");
    browser.assertQuiet();
  }

  private void assertViewAgrees(Browser browser, String member) {
    var node =
        sample.bean(ClusterViews.class).views().stream()
            .filter(view -> view.name().equals(member))
            .findFirst()
            .orElseThrow()
            .memberlist();
    var states = new TreeMap<String, String>();
    Stream.concat(node.missing().stream(), node.allNodes().stream())
        .forEach(each -> states.put(each.name(), each.state().name()));
    var side = sideOf(member);
    assertThat(node.members()).map(Node::name).containsExactlyInAnyOrderElementsOf(side);
    assertThat(browser.script(PICTURE)).as("picture").isEqualTo(states);
    assertThat(browser.script(TABLE)).as("table").isEqualTo(states);
    assertThat(browser.all(".node.problem")).isEmpty();

    var lookup = LOOKUP.matcher(browser.text("#owner"));
    assertThat(lookup.find()).as("a lookup is shown").isTrue();
    var owner = lookup.group(1);
    assertThat(side).contains(owner);
    assertThat(browser.script(OWNER_IN_PICTURE, lookup.group(2))).isEqualTo(owner);
    assertThat(browser.row(owner)).containsPattern("orders: (\\d+, )*" + lookup.group(2) + "\\b");
    if (side.contains("sample-1")) {
      assertThat(json("/actuator/memberlist/owners/" + KEY).at("/shards/0/owner").asString())
          .isEqualTo(owner);
      assertThat(json("/actuator/memberlist/members?state=alive").findValuesAsString("name"))
          .containsExactlyInAnyOrderElementsOf(side);
    }
  }

  /** Returns the running members that a member can reach. */
  private Set<String> sideOf(String member) {
    var side = nodes("running");
    for (var group : demo().path("cut")) {
      var names = group.valueStream().map(JsonNode::asString).toList();
      if (!names.contains(member)) {
        side.removeAll(names);
      }
    }
    return side;
  }

  /** Each kind of click is equally likely, however many members there are. */
  private List<Function<Random, String>> possibleClicks() {
    var clicks = new ArrayList<Function<Random, String>>();
    var network = demo().hasNonNull("cut") ? "heal" : "cut";
    Stream.of("add", "price", "event", "tags", network).forEach(each -> clicks.add(random -> each));
    var running = nodes("running");
    running.remove("sample-1");
    var stopped = nodes("killed|left");
    for (var command : List.of("kill", "leave", "pause", "price", "send", "start", "start")) {
      var members = List.copyOf(command.equals("start") ? stopped : running);
      if (!members.isEmpty()) {
        clicks.add(random -> command + " " + members.get(random.nextInt(members.size())));
      }
    }
    return clicks;
  }

  private void click(Browser browser, String click) {
    var words = click.split(" ", -1);
    int commands = commandsGiven();
    if (words.length == 1) {
      browser.command(click);
    } else if (browser.all(".node[data-name=" + words[1] + "]").isEmpty()
        && words[0].equals("start")) {
      browser.await(
          () -> browser.content(".more-commands").contains("Start " + words[1] + " again"));
      browser.script(
          "[...document.querySelectorAll('[data-command=start]')].find((e) => e.textContent.includes(arguments[0] + ' ')).click()",
          words[1]);
    } else if (browser.all(".node[data-name=" + words[1] + "]").isEmpty()) {
      return; // It runs beyond the cut, and this side does not know it.
    } else {
      browser.command(words[0], words[1]);
    }
    cents += words[0].equals("price") ? 10 : 0;
    browser.await(
        () -> commandsGiven() > commands || (click.equals("tags") && nodes("running").size() == 1));
  }

  /** Returns the number of the timeline's latest command. */
  private int commandsGiven() {
    return json("/state")
        .path("log")
        .valueStream()
        .filter(entry -> entry.path("k").asString().equals("control"))
        .mapToInt(entry -> entry.path("q").asInt())
        .max()
        .orElse(0);
  }

  private void settle(Browser browser, String history) {
    eventually(history, () -> assertAgreement(browser));
    browser.assertQuiet();
  }

  private static void eventually(String history, ThrowingRunnable assertion) {
    await(history)
        .atMost(Duration.ofSeconds(90))
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(300))
        .untilAsserted(assertion);
  }

  private void assertAgreement(Browser browser) {
    var endpoint = json("/actuator/memberlist");
    var states = new TreeMap<String, String>();
    endpoint.path("missing").forEach(each -> states.put(each.path("name").asString(), "DEAD"));
    endpoint
        .path("members")
        .forEach(each -> states.put(each.path("name").asString(), each.path("state").asString()));
    var alive = states.keySet().stream().filter(name -> states.get(name).equals("ALIVE")).toList();
    var cut = demo().path("cut");
    var reachable = nodes("running|paused");
    cut.path(1).forEach(name -> reachable.remove(name.asString()));
    assertThat(nodes("paused")).isEmpty();
    assertThat(alive).containsExactlyElementsOf(reachable);
    assertThat(states).doesNotContainValue("SUSPECT");

    assertThat(browser.script(PICTURE)).as("picture").isEqualTo(states);
    assertThat(browser.script(TABLE)).as("table").isEqualTo(states);
    int missing = Collections.frequency(states.values(), "DEAD");
    var headline =
        missing > 0
            ? alive.size() + " of " + (alive.size() + missing) + " here"
            : alive.size() > 1 ? alive.size() + " members, all healthy" : "Alone";
    assertThat(browser.text("#verdict-text"))
        .containsAnyOf(
            headline, "comes and goes", cut.isEmpty() ? headline : "groups do not see each other");
    if (cut.isEmpty()) {
      var price = String.format(Locale.ROOT, "€%.2f", cents / 100.0);
      assertThat(browser.script(PRICES))
          .isEqualTo(alive.stream().collect(toMap(name -> name, name -> price)));
    }
  }

  @Test
  void aCutIsToldOnceAndANewMemberReplacesNobody(Browser browser) {
    browser.await(() -> browser.text("#demo-job tbody").contains("demo-"));
    var holder = browser.text("#demo-job b");
    var others = nodes("running");
    others.removeAll(Set.of(holder, "sample-1"));
    var groups = List.of(List.of("sample-1", holder), others);
    sample.command("PUT", "/demo/cut", JSON.writeValueAsString(Map.of("groups", groups)));
    browser.await(() -> browser.text("#story").contains("Both sides run the job"));
    browser.await(() -> browser.all(".node.dead").size() == 3);

    browser.command("add");
    browser.await(() -> !browser.all(".node[data-name=demo-5]").isEmpty());
    lookFrom(browser, holder);
    click(browser, "price");
    lookFrom(browser, "sample-1");
    for (int runs = 0; runs < 2; runs++) {
      var last = browser.text("#demo-job time");
      browser.await(() -> !browser.text("#demo-job time").equals(last));
    }

    assertThat(browser.all(".node.dead")).hasSize(3);
    assertThat(browser.content("#story .feed"))
        .containsOnlyOnce("Both sides run the job")
        .containsOnlyOnce("raised the price")
        .doesNotContain("runs the job now");
    assertThat(browser.all("#dismiss button")).hasSize(3);

    new Actions(browser.driver())
        .click(browser.all("[data-command=heal]").get(0))
        .pause(100)
        .click()
        .perform();
    settle(browser, "after a double click on heal");
    assertThat(demo().hasNonNull("cut")).isFalse();
  }

  private static void lookFrom(Browser browser, String member) {
    // The menu would do, but a member that has started beyond a cut is not in the picture.
    browser.await(() -> browser.content("#seen-from").contains(member));
    browser.script(
        "const s = document.getElementById('seen-from'); s.value = arguments[0]; s.dispatchEvent(new Event('change'))",
        member);
    browser.await(() -> browser.row(member).contains("this node"));
  }

  private TreeSet<String> nodes(String statuses) {
    return demo()
        .path("nodes")
        .valueStream()
        .filter(node -> node.path("status").asString().matches(statuses))
        .map(node -> node.path("name").asString())
        .collect(toCollection(TreeSet::new));
  }

  private JsonNode demo() {
    return json("/demo");
  }

  private JsonNode json(String path) {
    return JSON.readTree(sample.get(path).body());
  }
}
