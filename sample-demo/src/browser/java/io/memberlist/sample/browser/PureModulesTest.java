package io.memberlist.sample.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;

/** Modules of the page that only compute, asked in the browser. */
class PureModulesTest {

  private static final String COVERED =
      """
      const all = Array.from({ length: %d }, (_, i) => ({ n: 'demo-' + (i + 1), s: 'ALIVE' }));
      const plan = m.layout(all, %s, null);
      const places = m.labels(plan, all.map(({ n }) => ({ n, lines: [n] })));
      const boxes = [...places].map(([n, { box }]) => ({ n, ...box }));
      const over = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
      const bad = all.filter(({ n }) => !places.has(n)).map(({ n }) => n + ' has no label');
      boxes.forEach((box, i) => {
        if (box.left < 0 || box.right > plan.width || box.top < 0 || box.bottom > plan.height) bad.push(box.n + ' leaves');
        boxes.slice(i + 1).filter((other) => over(box, other)).forEach((other) => bad.push(box.n + ' ' + other.n));
        for (const [n, p] of plan.at) {
          const r = plan.radius;
          if (over(box, { left: p.x - r, right: p.x + r, top: p.y - r, bottom: p.y + r })) bad.push(box.n + ' on ' + n);
        }
      });
      return bad;\
      """;

  private static final Applications APPLICATIONS = new Applications();

  /** Does something with the exports {@code m} of a module; the policy forbids to compile there. */
  private static final String ASK =
      """
      const done = arguments[arguments.length - 1];
      import(new URL('%s', document.baseURI).href).then((m) => {
        %s
      }).then(done, (e) => done(String(e)));\
      """;

  /** A state of six healthy members, changed by what is given. */
  private static final String STATE =
      """
      const now = 1_000_000;
      const given = {%s};
      const changed = [...'abcdef'].slice(0, given.only ?? 6)
        .map((n) => ({ n, a: '10.0.0.1:7946', s: 'ALIVE', c: 0, i: 1, ...(given.members?.[n] ?? {}) }));
      const state = { connection: 'live', status: 'RUNNING', healthScore: 0, hello: { mode: 'all-views' },
        stories: [], ...given, everyone: new Map(changed.map((x) => [x.n, x])) };
      """;

  private static Browser browser;

  @BeforeAll
  static void open() {
    ConfigurableApplicationContext context = APPLICATIONS.plain("shop-1");
    browser = Browser.open(Applications.url(context), 1440, 1000);
  }

  @AfterAll
  static void close() throws Exception {
    if (browser != null) {
      browser.close();
    }
    APPLICATIONS.closeAll();
  }

  private static Object ask(String module, String body) {
    return browser.driver().executeAsyncScript(ASK.formatted(module, body));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          status: 'STOPPED' | This node is stopped
          status: 'LEFT' | This node has left the cluster
          only: 1, join: { joined: false, seeds: ['x:1'], failures: { 'x:1': 'refused' } } | Alone so far – no seed has answered
          only: 1 | Alone – nobody has joined yet
          only: 1, join: { joined: false, refused: true, seeds: ['x:1'], failures: {} } | Alone so far – a seed has answered, but the join failed
          only: 1, groups: [['a'], ['b']] | Two groups do not see each other
          only: 2, members: { a: { s: 'LEFT' } } | Alone – all other members have gone
          only: 1, stories: [{ members: { b: 'DISMISSED' }, steps: [] }] | Alone – all other members have gone
          groups: [['a', 'b', 'c'], ['d', 'e', 'f']], members: { d: { s: 'SUSPECT' } } | Two groups do not see each other
          members: { c: { s: 'SUSPECT', suspicion: { accusers: ['a'], deadline: now + 4200 } } } | c does not answer – decision in 4.2 s
          members: { b: { s: 'SUSPECT' }, c: { s: 'SUSPECT' } } | 2 of 6 members are suspected: b and c
          members: { b: { s: 'DEAD', c: now - 180_000 }, c: { s: 'SUSPECT' } } | c does not answer – decision soon
          members: { b: { s: 'DEAD', c: now }, c: { s: 'DEAD', c: now }, d: { s: 'DEAD', c: now }, e: { s: 'SUSPECT' } } | 3 of 6 here. b, c and d missing since TIME (0 s)
          members: { b: { s: 'DEAD', c: now - 180_000 } } | 5 of 6 here. b missing since TIME (3 min)
          members: { b: { s: 'DEAD', c: now - 5000 }, c: { s: 'DEAD', c: now - 180_000 } } | 4 of 6 here. c missing since TIME (3 min), b since TIME (5 s)
          members: { b: { s: 'DEAD', c: now }, c: { s: 'DEAD', c: now }, d: { s: 'DEAD', c: now }, e: { s: 'DEAD', c: now - 9000 } } | 2 of 6 here. 4 members missing, the first since TIME (9 s), the last since TIME (0 s)
          restless: { c: 11 } | c comes and goes: suspected 11 times in a minute
          restless: { c: 11 }, members: { c: { s: 'SUSPECT' } } | c comes and goes: suspected 11 times in a minute
          restless: { c: 11 }, members: { b: { s: 'DEAD', c: now } } | 5 of 6 here. b missing since TIME (0 s)
          healthScore: 2 | This node is slow, so it gives others more time
          healthScore: 1 | 6 members, all healthy
          """)
  void theWorstComesFirst(String state, String sentence) {
    var body = STATE.formatted(state) + "return m.verdict(state, now).text;";
    assertThat(String.valueOf(ask("words.js", body)).replaceAll("\\d\\d:\\d\\d", "TIME"))
        .isEqualTo(sentence);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          only: 2, members: { b: { s: 'DEAD', c: now } } | Next: is the process running
          only: 3, members: { b: { s: 'DEAD', c: now - 60_000 }, c: { s: 'DEAD', c: now } } | Next: is the process running
          only: 3, members: { b: { s: 'DEAD', c: now }, c: { s: 'DEAD', c: now } } | They went missing together
          members: { b: { s: 'DEAD', c: now, accordingTo: 'c' } } | c saw it fail.
          """)
  void theNetworkIsBlamedOnlyForMembersThatWentTogether(String state, String reason) {
    assertThat(ask("words.js", STATE.formatted(state) + "return m.verdict(state, now).reason;"))
        .asString()
        .startsWith(reason);
  }

  @ParameterizedTest
  @CsvSource({"development,", "1.0.0,", "1.1.0,Versions differ."})
  void aVersionThatIsUnknownDiffersFromNone(String library, String remark) {
    var overview =
        """
        overview: { problems: [], settings: [], instances: [{ answer: 'ANSWERED', library: '1.0.0', version: '7' }, { answer: 'ANSWERED', library: '%s' }] }\
        """;
    var body =
        STATE.formatted(overview.formatted(library)) + "return m.verdict(state, now).reason;";

    assertThat(ask("words.js", body))
        .isEqualTo("Every member answers." + (remark == null ? "" : " " + remark));
  }

  @Test
  void aCutIsOneEvenIfNoMemberIsLostToIt() {
    var body =
        """
        const story = { cut: true, members: {}, steps: [{ t: 0 }] };
        return [story, { ...story, healed: 12_000 }].map((each) => m.incident(each, 60_000).replace(/.*\\d\\d:\\d\\d /, ''));\
        """;

    assertThat(ask("words.js", body)).isEqualTo(List.of("network: cut", "network: cut for 12 s"));
  }

  @Test
  void theLatestIncidentIsShownAlthoughAnEarlierOneIsOpen() {
    var body =
        """
        const kill = { id: 'kill', open: true, steps: [{ k: 'control', t: 1 }, { k: 'everybody-knows', t: 9 }] };
        const pause = { id: 'pause', steps: [{ k: 'control', t: 2 }, { k: 'refuted', t: 3 }] };
        const leave = { id: 'leave', steps: [{ k: 'left', t: 4 }] };
        const restarted = { ...kill, steps: [...kill.steps, { k: 'control', t: 10 }] };
        return [[pause, kill], [leave, kill], [leave, pause], [pause, restarted]].map((stories) => m.latestIncident(stories).id);\
        """;

    assertThat(ask("words.js", body)).isEqualTo(List.of("pause", "kill", "leave", "kill"));
  }

  @Test
  void aFullStateEndsTheWarningOfAMemberThatHasCalmedDown() {
    var body =
        """
        const state = { ...m.emptyState(), restless: { c: 3 } };
        return new Promise((resolve) => {
          const stream = new m.Stream(state, () => {
            if (!state.ready) return;
            stream.close();
            resolve(JSON.stringify(state.restless));
          }, () => {});
          stream.open();
        });\
        """;

    assertThat(ask("stream.js", body)).isEqualTo("null");
  }

  @Test
  void whatWasKnownLastIsNeverInTheColourOfHealth() {
    var body =
        STATE.formatted("")
            + """
            state.connection = 'lost';
            state.lastHeard = performance.now() - 12_000;
            state.clock = { server: now, local: performance.now() };
            const shown = m.current(state);
            return [shown.tone, shown.text];\
            """;

    assertThat(ask("view/verdict.js", body))
        .isEqualTo(List.of("info", "Last known, 12 s old: 6 members, all healthy"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          k: 'ping-unanswered', by: 'a', ms: 500 | d did not answer a ping | a waited 500 ms
          k: 'asked-others', via: ['b', 'c'], tcp: true, nacks: 1 | Others tried | asked b and c, and tried TCP; 1 of 2 got no answer either
          k: 'asked-others', via: [], tcp: true | Tried TCP | there is nobody else to ask
          k: 'suspected', by: ['a'], ms: 24000 | d is suspected | by a; it has 24 s to answer
          k: 'confirmed', by: 'b', from: 24000, to: 11381 | b could not reach it either | so it has less time: 11 s instead of 24 s
          k: 'refuted', incarnation: 5 | d answered | it heard that it is suspected, and told everybody that it is alive
          k: 'failed' | d is missing | no answer came in time: declared failed
          k: 'failed', also: ['e', 'f', 'g'] | d, e and 2 others are missing | no answer came in time: declared failed
          k: 'left' | d left | it said goodbye, so nobody had to suspect it
          k: 'everybody-knows', last: 'e', ms: 310 | Everybody knows | e heard last, 0.31 s after the first
          """)
  void everyStepOfAStoryIsASentenceAndAReason(String step, String sentence, String reason) {
    assertThat(ask("words.js", "return m.step({ n: 'd', " + step + "}).slice(1);"))
        .isEqualTo(List.of(sentence, reason));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void namesCoverNeitherEachOtherNorAMember(boolean narrow) {
    for (int members = 2; members <= 24; members++) {
      assertThat(ask("geometry.js", COVERED.formatted(members, narrow)))
          .as("%s members", members)
          .isEqualTo(List.of());
    }
  }

  @Test
  void namesAreCutToWhatTellsThemApart() {
    var body =
        """
        const pods = ['orders-7d9f8b6c5d-b7zwn', 'orders-7d9f8b6c5d-x2k4q', 'orders-7d9f8b6c5d-m8vpt'];
        const hosts = ['a1.cluster.example.org', 'a2.cluster.example.org'];
        return [pods.map(m.distinct(pods)), hosts.map(m.distinct(hosts)), ['demo-10', 'demo-2', 'demo-1'].sort(m.natural),
          m.fitted('orders-7d9f8b6c5d-b7zwn', 11), [pods[0], hosts[0], '10.0.0.7', 'order-service-1'].map(m.brief)];\
        """;

    assertThat(ask("names.js", body))
        .isEqualTo(
            List.of(
                List.of("b7zwn", "x2k4q", "m8vpt"),
                List.of("a1", "a2"),
                List.of("demo-1", "demo-2", "demo-10"),
                "order…b7zwn",
                List.of("orders…b7zwn", "a1", "10.0.0.7", "order-service-1")));
  }

  @ParameterizedTest
  @CsvSource({
    "1,27,false",
    "2,27,false",
    "12,27,false",
    "13,18,false",
    "24,18,false",
    "25,9,true",
    "120,9,true",
    "121,6.2,true",
    "700,6.2,true"
  })
  void placesFollowFromTheSortedNames(int members, double radius, boolean dense) {
    var body =
        """
        const n = %d;
        const all = Array.from({ length: n }, (_, i) => ({ n: 'm' + String(i).padStart(3, '0'), s: i === 5 ? 'DEAD' : 'ALIVE', self: i === n - 1 }));
        const plan = m.layout(all, false, null);
        const again = m.layout(all.slice().reverse(), false, null);
        const inside = [...plan.at.values()].every((p) => p.x >= 0 && p.x <= plan.width && p.y >= 0 && p.y <= plan.height);
        const own = plan.at.get(all[n - 1].n);
        return { radius: plan.radius, dense: plan.dense, drawn: plan.drawn.length, inside,
          same: n > 600 || [...plan.at].every(([name, p]) => again.at.get(name).x === p.x),
          failed: n < 6 || plan.at.has('m005'),
          middle: own.x === plan.width / 2 && own.y === plan.height / 2 };\
        """;

    @SuppressWarnings("unchecked")
    var plan = (Map<String, Object>) ask("geometry.js", body.formatted(members));
    assertThat(((Number) plan.get("radius")).doubleValue()).isEqualTo(radius);
    assertThat(plan)
        .containsEntry("dense", dense)
        .containsEntry("drawn", (long) Math.min(members, 600))
        .containsEntry("inside", true)
        .containsEntry("same", true)
        .containsEntry("failed", true)
        .containsEntry("middle", dense || members == 1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'boot.port': '81' | http://[fd00::2]:81/
          'boot.port': '81', 'boot.secure': '1', 'boot.host': 'b.example.org' | https://b.example.org:81/
          'boot.port': '81', 'boot.app': 'another' |
          'boot.port': '81@example.org' |
          zone: 'without a web server' |
          """)
  void theLinkToAnotherPageLeadsWhereThatInstanceListens(String tags, String link) {
    var body =
        """
        const members = new Map([['a', { self: true, tags: { 'boot.app': 'shop' } }]]);
        return m.pageOf({ s: 'ALIVE', a: '[fd00::2]:7946', tags: { 'boot.app': 'shop', %s } }, { members });\
        """;

    assertThat(ask("view/detail.js", body.formatted(tags))).isEqualTo(link);
  }

  @Test
  void theHeaderSaysNothingOfEncryptionBeforeItKnows() {
    var body =
        """
        return import(new URL('lib/lit-html/lit-html.js', document.baseURI).href).then(({ render }) =>
          [null, { limits: {}, encryption: { keys: 1 } }].map((hello) => {
            const header = document.createElement('header');
            render(m.header({ connection: 'connecting', hello }, {}), header);
            return header.textContent.match(/(not )?encrypted/)?.[0] ?? 'nothing';
          }));\
        """;

    assertThat(ask("view/header.js", body)).isEqualTo(List.of("nothing", "encrypted"));
  }

  /** The page stays open for days, and its lists change several times a second. */
  @Test
  void rowsThatLeaveAListLeaveNothingBehind() {
    var body =
        """
        return import(new URL('lib/lit-html/directives/repeat.js', document.baseURI).href).then(({ repeat }) => {
          const list = document.createElement('ol');
          const sizes = [1, 2, 3, 4].map((row) => {
            m.render(repeat([row], (key) => key, (key) => m.html`<li>${key}</li>`), list);
            return list.childNodes.length;
          });
          return sizes[3] - sizes[1];
        });\
        """;

    assertThat(ask("lib/lit-html/lit-html.js", body)).isEqualTo(0L);
  }

  @Test
  void onlyAMemberThatLeftGetsTheIconForLeaving() {
    assertThat(ask("words.js", "return m.kinds.filter((k) => m.entry({ k })[0] === 'left');"))
        .isEqualTo(List.of("left"));
  }

  @Test
  void anIncidentFromAnEarlierDayShowsItsDate() {
    var body =
        """
        const story = { members: { b: 'MISSING' }, steps: [{ t: +new Date(2025, 2, 3, 23, 50) }] };
        return [new Date(2025, 2, 3, 23, 59), new Date(2025, 2, 4, 3, 0)].map((now) => m.incident(story, +now));\
        """;

    assertThat(ask("words.js", body))
        .isEqualTo(List.of("23:50 b: missing", "3 Mar, 23:50 b: missing"));
  }

  @Test
  void onlyMessagesThatCrossTheCutBreakOnTheWall() {
    var body =
        """
        const plan = m.layout([...'abcd'].map((n) => ({ n, s: 'ALIVE' })), false, [['a', 'b'], ['c', 'd']]);
        return ['b', 'c'].map((to) => m.breaksAt(plan, 'a', to)?.toFixed(1) ?? 'arrives');\
        """;

    assertThat(ask("geometry.js", body)).isEqualTo(List.of("arrives", "0.5"));
  }

  @Test
  void inAnIncidentOfSeveralMembersAConfirmationNamesTheSuspect() {
    assertThat(ask("words.js", "return m.step({ k: 'confirmed', n: 'd', by: 'b' }, true)[1];"))
        .isEqualTo("b could not reach d either");
  }
}
