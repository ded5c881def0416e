package io.memberlist.spring;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.ui.UiHub;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A feature can be read, changed and left out without the others. */
class ArchitectureTest {

  private static final String INTERNAL = "io.memberlist.spring.internal.";

  private static final JavaClasses STARTER =
      new ClassFileImporter()
          .importUrl(
              MemberlistAutoConfiguration.class
                  .getProtectionDomain()
                  .getCodeSource()
                  .getLocation());

  private static final List<String> FEATURES =
      List.of("bus", "cache", "events", "jobs", "ownership", "request", "websocket");

  /** These pairs use each other. Do not add to them. */
  private static final List<String> KNOWN_CYCLES =
      List.of(
          // The beans that wire the node share a package with the properties and NodeTags.
          "autoconfigure and autoconfigure.announce",
          "autoconfigure and cluster",
          "autoconfigure and internal.aot",
          "autoconfigure and internal.config",
          "autoconfigure and internal.delegate",
          "autoconfigure and internal.lifecycle",
          // The constructor of MemberlistCoordinator takes its properties.
          "autoconfigure.cluster and cluster",
          // Beans such as ClusterEvents are beside the annotations and events that they serve.
          "cluster and internal.cache",
          "cluster and internal.events",
          "cluster and internal.jobs",
          // MemberlistRequestsAutoConfiguration is beside ClusterRequests.
          "internal.request and request");

  private static final Pattern CREATES_THREADS =
      Pattern.compile(
          "java\\.lang\\.Thread\\.(<init>|of.*|startVirtualThread)"
              + "|java\\.util\\.Timer\\.<init>"
              + "|java\\.util\\.concurrent\\.(Executors\\.new.*|\\w*Pool\\w*\\.(<init>|commonPool))"
              + "|java\\.util\\.concurrent\\.CompletableFuture\\.(.*Async|.*Timeout|.*Executor)"
              + "|.*\\.(newThread|newDaemonThread|parallelStream)"
              + "|.*\\.CleanThreads\\.(named|numbered|isolate)|.*\\.ApplicationThreads\\.perJob"
              + "|org\\.springframework\\..*(TaskExecutor|TaskScheduler)\\.<init>"
              + "|reactor\\.core\\.scheduler\\.Schedulers\\..*");

  /**
   * The classes of the starter and the live page that create threads or pools. Before adding one,
   * decide what it does in a shortage of threads: see "A shortage of threads" in the architecture,
   * and give its feature a case in {@code ThreadShortageTest}.
   */
  private static final List<String> THREAD_CREATORS =
      List.of(
          "ApplicationThreads",
          "CommitRepeats",
          "Heartbeats",
          "JdbcSeeds",
          "JobRunner",
          "JoinTask",
          "KeepAlive",
          "ManualRuns",
          "MemberlistAutoConfiguration",
          "MemberlistCoordinator",
          "MemberlistEventPublisher",
          "MemberlistJdbcAutoConfiguration",
          "MemberlistLifecycle",
          "OverviewFeed",
          "OwnerRouting",
          "ReadinessGroup",
          "SchedulerDecorator",
          "Tripwire",
          "UiHub",
          "WorkerThreads");

  @Test
  void onlyKnownClassesCreateThreads() {
    var page =
        new ClassFileImporter()
            .importUrl(UiHub.class.getProtectionDomain().getCodeSource().getLocation());

    var creators =
        Stream.concat(page.stream(), STARTER.stream())
            .filter(type -> type.getAccessesFromSelf().stream().anyMatch(this::createsThreads))
            .map(type -> type.getName().replaceAll(".*\\.|\\$.*", ""))
            .collect(toSet());

    assertThat(creators).containsExactlyInAnyOrderElementsOf(THREAD_CREATORS);
  }

  /** These would pass a request's inheritable thread-locals on, unlike {@code CleanThreads}. */
  @Test
  void noThreadInheritsFromItsCreator() {
    var inheriting = "(Thread|CustomizableThreadFactory|SimpleAsyncTaskExecutor)\\.<init>";

    assertThat(STARTER.stream().flatMap(type -> type.getAccessesFromSelf().stream()))
        .noneMatch(
            to -> (to.getTargetOwner().getSimpleName() + "." + to.getName()).matches(inheriting));
  }

  private boolean createsThreads(JavaAccess<?> access) {
    return CREATES_THREADS
        .matcher(access.getTargetOwner().getName() + "." + access.getName())
        .matches();
  }

  @Test
  void featuresDoNotUseTheInternalsOfEachOther() {
    for (var feature : FEATURES) {
      noClasses()
          .that()
          .resideInAPackage(INTERNAL + feature + "..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(packagesOfFeaturesExcept(feature))
          .check(STARTER);
    }
  }

  @Test
  void whatFeaturesShareKnowsNoneOfThem() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "io.memberlist.spring.internal",
            INTERNAL + "advice..",
            INTERNAL + "config..",
            INTERNAL + "overview..",
            INTERNAL + "relay..",
            INTERNAL + "status..",
            INTERNAL + "transaction..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(packagesOfFeaturesExcept(""))
        .check(STARTER);
  }

  @Test
  void internalPackagesFormNoCycle() {
    slices().matching(INTERNAL + "(*)..").should().beFreeOfCycles().check(STARTER);
  }

  @Test
  void onlyKnownPackagesUseEachOther() {
    var uses = uses();

    assertThat(uses)
        .filteredOn(use -> use.get(0).compareTo(use.get(1)) < 0)
        .filteredOn(use -> uses.contains(List.of(use.get(1), use.get(0))))
        .map(use -> String.join(" and ", use))
        .containsExactlyInAnyOrderElementsOf(KNOWN_CYCLES);
  }

  @Test
  void noOtherPackagesFormACycleOfAnyLength() {
    var uses = uses();
    uses.removeIf(
        use -> KNOWN_CYCLES.contains(String.join(" and ", use.stream().sorted().toList())));

    assertThat(withinCycles(uses)).isEmpty();
  }

  @Test
  void aCycleOfThreePackagesIsFound() {
    var cycle = List.of(List.of("a", "b"), List.of("b", "c"), List.of("c", "a"));
    var uses = new HashSet<>(cycle);
    uses.addAll(List.of(List.of("before", "a"), List.of("c", "after")));

    assertThat(withinCycles(uses)).containsExactlyInAnyOrderElementsOf(cycle);
  }

  /** Returns each package with each other one that it uses. */
  private static Set<List<String>> uses() {
    var uses = new HashSet<List<String>>();
    for (var type : STARTER) {
      for (var dependency : type.getDirectDependenciesFromSelf()) {
        uses.add(List.of(part(type), part(dependency.getTargetClass())));
      }
    }
    uses.removeIf(use -> use.get(0).equals(use.get(1)));
    return uses;
  }

  /** Drops the uses that begin or end a chain, until only cycles are left. */
  private static Set<List<String>> withinCycles(Set<List<String>> uses) {
    var users = uses.stream().map(use -> use.get(0)).collect(toSet());
    var used = uses.stream().map(use -> use.get(1)).collect(toSet());
    var inner =
        uses.stream()
            .filter(use -> used.contains(use.get(0)) && users.contains(use.get(1)))
            .collect(toSet());
    return inner.equals(uses) ? uses : withinCycles(inner);
  }

  /** Returns the type's package, to the second level below the starter's. */
  private static String part(JavaClass type) {
    return type.getPackageName()
        .replaceFirst("^io\\.memberlist\\.spring\\.(\\w+(\\.\\w+)?).*", "$1");
  }

  private static String[] packagesOfFeaturesExcept(String feature) {
    return FEATURES.stream()
        .filter(other -> !other.equals(feature))
        .map(other -> INTERNAL + other + "..")
        .toArray(String[]::new);
  }
}
