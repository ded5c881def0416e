package io.memberlist.spring.internal.overview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.Delegate;
import io.memberlist.Problem;
import io.memberlist.Tags;
import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.cluster.Ownership;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.internal.status.CacheStatus;
import io.memberlist.spring.internal.status.EventBacklog;
import io.memberlist.spring.internal.status.FeatureStatus;
import io.memberlist.spring.internal.status.JobStatus;
import io.memberlist.test.VirtualCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.info.BuildProperties;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.support.GenericApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The view of all instances, in virtual time. */
class OverviewTest {

  private static final Instant NIGHT = Instant.parse("2026-03-01T02:00:00Z");
  private static final Duration TWO_SECONDS = Duration.ofSeconds(2);

  private final Map<String, ManagedOwnership> ownerships = new HashMap<>();
  private VirtualCluster cluster;

  /** A feature whose state a test sets. */
  static final class Feature implements FeatureStatus {
    List<JobStatus> jobs = List.of();
    List<CacheStatus> caches = List.of();
    List<Problem> problems = List.of();
    EventBacklog backlog = new EventBacklog(0, Duration.ZERO);
    int looks;

    @Override
    public List<JobStatus> jobs() {
      looks++;
      return jobs;
    }

    @Override
    public List<CacheStatus> sharedCaches() {
      return caches;
    }

    @Override
    public List<Problem> problems() {
      return problems;
    }

    @Override
    public Optional<EventBacklog> eventBacklog() {
      return Optional.of(backlog);
    }
  }

  private static final class Shop implements Delegate {
    @Override
    public byte[] nodeMeta(int limit) {
      return Tags.encode(Map.of("boot.app", "shop"));
    }
  }

  private void start(int nodes) {
    cluster =
        VirtualCluster.of(63)
            .nodes(nodes)
            .configure((name, config) ->
                config.rejoin(rejoin -> rejoin.withEnabled(true)).delegate(new Shop()))
            .joined();
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private String name(int node) {
    return cluster.nodes().get(node).name();
  }

  private Overview open(int node, FeatureStatus feature, String... properties) {
    var context = new GenericApplicationContext();
    TestPropertyValues.of(properties).and("memberlist.advice.enabled=false").applyTo(context);
    context.getBeanFactory().registerSingleton("feature", feature);
    var build = new Properties();
    build.put("version", context.getEnvironment().getProperty("version", "1.4.0"));
    context.getBeanFactory().registerSingleton("build", new BuildProperties(build));
    context
        .getBeanFactory()
        .registerSingleton(
            "properties",
            Binder.get(context.getEnvironment())
                .bindOrCreate("memberlist", MemberlistProperties.class));
    context.refresh();
    return new Overview(
        cluster.nodes().get(node).memberlist(),
        context,
        () -> Optional.ofNullable(ownerships.get(name(node))),
        List::of);
  }

  private JsonNode await(CompletableFuture<Map<String, Object>> answer) {
    cluster.awaitUntil(answer::isDone, TWO_SECONDS);
    return new JsonMapper().valueToTree(answer.join());
  }

  private static List<String> all(JsonNode list, String field) {
    return list.valueStream().map(each -> each.path(field).asString("")).toList();
  }

  private JobStatus job(int holder, int ranOn, Instant started, String exception) {
    var run = new JobStatus.Run(name(ranOn), started, Duration.ofMillis(4200), exception);
    return new JobStatus("Billing.run", "cron 0 0 2 * * *", name(holder), run);
  }

  @Test
  void oneInstanceShowsTheFaultsOfAll() {
    start(3);
    var first = new Feature();
    var second = new Feature();
    var third = new Feature();
    first.jobs = List.of(job(2, 0, NIGHT.minus(Duration.ofDays(1)), null));
    second.jobs = List.of(job(1, 1, NIGHT, "java.sql.SQLException"));
    second.backlog = new EventBacklog(2750, Duration.ofSeconds(48));
    second.problems = List.of(new Problem(Problem.Code.FALLING_BEHIND, "Events wait", NIGHT));
    third.caches =
        List.of(new CacheStatus("prices", List.of(new CacheStatus.Clear(NIGHT, "dropped", "why"))));
    var overview = open(0, first, "memberlist.cache-eviction.caches=a,b");
    open(1, second, "memberlist.cache-eviction.caches=b,a", "memberlist.secret-key=hush");
    open(
        2,
        third,
        "memberlist.cache-eviction.caches=a,b",
        "version=1.3.2",
        "memberlist.coordinator.min-members=2",
        "memberlist.coordinator.settle-time=5000ms");

    var view = await(overview.instances());

    assertThat(all(view.get("problems"), "text"))
        .containsExactly(
            "Job Billing.run failed on %s with java.sql.SQLException".formatted(name(1)),
            name(1) + " is 2,750 events behind, the oldest for 48 s");
    assertThat(view.get("jobs").toString().replace('"', '\''))
        .isEqualTo(
            "[{'name':'Billing.run','schedule':'cron 0 0 2 * * *','instance':'%s','lastRun':{'instance':'%1$s','started':'2026-03-01T02:00:00.000Z','durationMillis':4200,'outcome':'FAILURE','exception':'java.sql.SQLException'},'lastFailure':{'instance':'%1$s','started':'2026-03-01T02:00:00.000Z','durationMillis':4200,'outcome':'FAILURE','exception':'java.sql.SQLException'}}]"
                .formatted(name(1)));
    assertThat(all(view.get("instances"), "version")).containsExactly("1.4.0", "1.4.0", "1.3.2");
    assertThat(all(view.at("/caches/0/clears"), "instance")).containsExactly(name(2));
    assertThat(all(view.get("settings"), "name"))
        .containsExactly("memberlist.coordinator.min-members");
    assertThat(all(view.at("/settings/0/values"), "value")).containsExactly("1", "2");
    assertThat(view.toString()).doesNotContain("hush");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "events.enabled=false",
        "leave.enabled=false",
        "cluster-events.max-size=2MB",
        "join.retry.max-retries=3",
        "requests.timeout=1s",
        "discovery.suspects=exclude",
        "ownership.routing-header=Tenant",
        "join.jdbc.table-name=seeds"
      })
  void aPropertyThatDiffersIsListed(String property) {
    start(2);
    var overview = open(0, new Feature());
    open(1, new Feature(), "memberlist." + property);

    assertThat(all(await(overview.instances()).get("settings"), "name"))
        .containsExactly("memberlist." + property.substring(0, property.indexOf('=')));
  }

  @Test
  void aSettingOfTheNodeThatDiffersIsListedWhateverHasSetIt() {
    cluster =
        VirtualCluster.of(63)
            .nodes(2)
            .configure((name, config) -> {
              config.delegate(new Shop());
              if (name.equals("node-2")) {
                config
                    .indirectChecks(7)
                    .gossipNodes(7)
                    .rejoin(rejoin -> rejoin.withForgetAfter(Duration.ofHours(1)));
              }
            })
            .joined();
    var overview = open(0, new Feature());
    open(1, new Feature());

    assertThat(all(await(overview.instances()).get("settings"), "name"))
        .containsExactly(
            "memberlist.gossip-nodes",
            "memberlist.indirect-checks",
            "memberlist.rejoin.forget-after");
  }

  @Test
  void defaultsThatAreSpeltOutAndValuesThatAnUnusedFeatureCannotReadAreAlike() {
    start(2);
    var overview = open(0, new Feature());
    open(
        1,
        new Feature(),
        "memberlist.requests.timeout=5000ms",
        "memberlist.cluster-events.max-size=1024KB",
        "memberlist.join.jdbc.expiry=soon");

    var view = await(overview.instances());

    assertThat(all(view.get("instances"), "answer")).containsOnly("ANSWERED");
    assertThat(view.get("settings")).isEmpty();
  }

  /** A new property is compared, unless somebody decides otherwise and lists it here. */
  @Test
  void allPropertiesAreComparedButSecretsAndThoseOfOneInstance() {
    start(1);
    var context = new GenericApplicationContext();
    context.refresh();
    var settings =
        ComparedSettings.of(
            cluster.node(1).memberlist().config(), context, Optional.empty(), List.of());
    var compared = new TreeSet<>(settings.common().keySet());
    compared.addAll(settings.further().keySet());
    var metadata = Path.of("target", "classes", "META-INF", "spring-configuration-metadata.json");
    var properties = all(new JsonMapper().readTree(metadata).get("properties"), "name");

    assertThat(properties).containsAll(compared);
    assertThat(properties)
        .filteredOn(name -> name.startsWith("memberlist.") && !compared.contains(name))
        .map(name -> name.substring("memberlist.".length()))
        .containsExactlyInAnyOrder(
            "secret-key",
            "encryption.keys",
            "encryption.keyring-file",
            "name",
            "tags",
            "metric-labels",
            "bind-addr",
            "bind-port",
            "advertise-addr",
            "advertise-network",
            "advertise-port",
            "dns-config-path",
            "join.seeds",
            "rejoin.peers-file",
            "discovery.hostname",
            "discovery.port",
            "discovery.management-port",
            "discovery.zone");
  }

  @Test
  void anInstanceWithoutAReportIsShownWithTheReason() {
    start(4);
    var overview = open(0, new Feature());
    open(1, new Feature());
    var broken = new Feature();
    broken.jobs = null;
    open(3, broken);
    cluster.nodes().get(1).pause(Duration.ofSeconds(3));

    var view = await(overview.instances());

    assertThat(all(view.get("instances"), "answer"))
        .containsExactly("ANSWERED", "SILENT", "TOO_OLD", "UNREADABLE");
    assertThat(all(view.get("problems"), "instance")).containsExactly(name(1), name(3));
  }

  @Test
  void aJobStaysWhenItsLastInstanceFailsAndIsThenLate() {
    start(2);
    var overview = open(0, new Feature());
    var worker = new Feature();
    var due = Instant.now().minusSeconds(31);
    worker.jobs =
        List.of(
            new JobStatus(
                "mail",
                "cron 0 * * * * *",
                name(1),
                null,
                null,
                JobStatus.Origin.RUNNING_INSTANCE,
                null,
                due,
                null,
                null));
    open(1, worker);
    assertThat(all(await(overview.instances()).get("jobs"), "instance")).containsExactly(name(1));

    cluster.nodes().get(1).powerOff();
    assertThat(all(await(overview.instances()).get("jobs"), "name")).containsExactly("mail");
    cluster.advance(Duration.ofMinutes(1));

    var view = await(overview.instances());
    assertThat(all(view.get("jobs"), "instance")).containsExactly("");
    assertThat(all(view.get("problems"), "code")).containsExactly("INSTANCE_FAILED", "JOB_LATE");

    cluster.nodes().get(0).memberlist().forget(name(1));
    assertThat(await(overview.instances()).get("jobs")).isEmpty();
  }

  @Test
  void anInstanceThatIsDownForLackOfMembersIsAProblem() {
    start(3);
    var overview = open(0, new Feature());
    open(1, new Feature(), "memberlist.health.min-members=3");
    open(2, new Feature(), "memberlist.health.min-members=5");

    var problems = await(overview.instances()).get("problems");

    assertThat(all(problems, "code")).containsExactly("INSTANCE_DOWN");
    assertThat(problems.at("/0/text").asString())
        .startsWith(name(2))
        .contains("3 of the 5 members", "memberlist.health.min-members");
  }

  @Test
  void aDismissalReachesTheInstancesThatTakePartAndSparesALivingMember() {
    start(4);
    var overview = open(0, new Feature());
    open(1, new Feature());
    var alive = overview.dismissElsewhere(name(3));
    cluster.awaitUntil(alive::isDone, TWO_SECONDS);
    assertThat(alive).isCompletedWithValue(false);
    cluster.nodes().get(3).powerOff();
    cluster.advance(Duration.ofMinutes(1));

    var failed = overview.dismissElsewhere(name(3));
    cluster.awaitUntil(failed::isDone, TWO_SECONDS);

    assertThat(failed).isCompletedWithValue(true);
    assertThat(cluster.nodes().get(1).memberlist().missing()).isEmpty();
    assertThat(cluster.nodes().get(2).memberlist().missing()).hasSize(1);
    assertThat(cluster.nodes().get(2).memberlist().problems()).isEmpty();
  }

  @Test
  void nobodyIsAskedUntilSomebodyLooksAndThenOnceForAllWhoDo() {
    start(2);
    var overview = open(0, new Feature());
    var other = new Feature();
    open(1, other);
    cluster.advance(Duration.ofMinutes(1));
    assertThat(other.looks).isZero();

    var first = overview.instances();
    await(overview.instances());
    await(first);
    cluster.advance(Duration.ofMinutes(1));

    assertThat(other.looks).isOne();
  }

  @Test
  void anInstanceWithoutOwnershipLooksAKeyUpAtTheOthers() {
    start(3);
    var web = open(0, new Feature());
    assertThat(await(web.owner("tenant-17")).has("notice")).isTrue();
    for (int node : List.of(1, 2)) {
      var ownership = Ownership.builder(cluster.nodes().get(node).memberlist(), "shop").build();
      ownership.shards("mail", 8);
      ownership.setReady(true);
      ownerships.put(name(node), ownership);
      open(node, new Feature());
    }
    cluster.advance(Duration.ofSeconds(10));

    var answer = await(web.owner("tenant-17"));

    assertThat(ownerships.get(answer.get("owner").asString()).isMine("tenant-17")).isTrue();
    var mail = ownerships.get(answer.at("/shards/0/owner").asString()).shards("mail", 8);
    assertThat(answer.at("/shards/0/shard").asInt()).isEqualTo(mail.shardOf("tenant-17"));
    assertThat(mail.mine()).contains(mail.shardOf("tenant-17"));
  }

  @Test
  void reportsAndOpenQuestionsAreBounded() {
    start(2);
    var overview = open(0, new Feature());
    var large = new Feature();
    large.jobs = new ArrayList<>();
    for (int i = 0; i < 3000; i++) {
      large.jobs.add(new JobStatus("A job with a long name, number " + i, null, null, null));
    }
    large.jobs.add(job(1, 1, NIGHT, "Broken\nline"));
    large.problems = List.of(new Problem(Problem.Code.ENDED, "Error: a payload", NIGHT));
    open(1, large);

    var view = await(overview.instances());

    assertThat(view.at("/instances/1/truncated").asBoolean()).isTrue();
    assertThat(view.at("/problems/0/text").asString()).endsWith("with Broken\\u000aline");
    assertThat(view.toString()).doesNotContain("a payload");
    for (int i = 0; i < ReportChannel.MAX_OPEN; i++) {
      assertThat(overview.owner("key " + i)).isNotDone();
    }
    assertThatThrownBy(() -> overview.owner("key")).isInstanceOf(RejectedExecutionException.class);
    cluster.advance(TWO_SECONDS);
    assertThat(await(overview.owner("key")).get("key").asString()).isEqualTo("key");
  }

  @Test
  @Tag("long")
  void aHundredInstancesAnswerInTime() {
    start(100);
    var feature = new Feature();
    feature.caches =
        IntStream.range(0, 200).mapToObj(i -> new CacheStatus("cache " + i, List.of())).toList();
    var all = IntStream.range(0, 100).mapToObj(node -> open(node, feature)).toList();

    var view = await(all.get(0).instances());

    assertThat(all(view.get("instances"), "answer")).hasSize(100).containsOnly("ANSWERED");
  }
}
