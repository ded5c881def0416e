package io.memberlist.spring;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.internal.spi.JsonMapping;
import io.memberlist.spring.internal.ui.UiHub;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A feature can be read, changed and left out without the others. */
class ArchitectureTest {

  private static final String ROOT = "io.memberlist.spring.";

  private static final JavaClasses SPRING_MODULES =
      new ClassFileImporter()
          .importUrls(
              Stream.of(MemberlistAutoConfiguration.class, UiHub.class, JsonMapping.class)
                  .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                  .toList());

  private static final List<String> API =
      List.of(
          "event",
          "cluster",
          "request",
          "observation",
          "discovery",
          "autoconfigure",
          "autoconfigure.jdbc");

  private static final List<String> SHARED =
      List.of(
          "internal",
          "internal.aot",
          "internal.boot3",
          "internal.codec",
          "internal.config",
          "internal.json",
          "internal.relay",
          "internal.spi",
          "internal.status",
          "internal.transaction",
          "internal.ui");

  /** The floors from the bottom to the top. The empty one stands for all other packages. */
  private static final List<List<String>> FLOORS =
      List.of(
          API,
          SHARED,
          List.of("internal.node"),
          List.of("internal.events", "internal.ownership"),
          List.of(),
          List.of("internal.overview"),
          List.of("internal.actuate", "internal.diagnostics"));

  /** The starter's entry keeps its name, and so has to import the node from the lowest floor. */
  private static final DescribedPredicate<JavaClass> ENTRY =
      equivalentTo(MemberlistAutoConfiguration.class);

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
          "JoiningLifecycle",
          "KeepAlive",
          "ManualRuns",
          "MemberlistEventPublisher",
          "MemberlistJdbcAutoConfiguration",
          "MemberlistNodeConfiguration",
          "Candidacy",
          "TaggedInstances",
          "OverviewFeed",
          "OwnerRouting",
          "ReadinessGroup",
          "SchedulerDecorator",
          "ServiceAnnouncement",
          "UiHub",
          "WarmUp");

  @Test
  void onlyKnownClassesCreateThreads() {
    var creators =
        SPRING_MODULES.stream()
            .filter(type -> type.getAccessesFromSelf().stream().anyMatch(this::createsThreads))
            .map(type -> type.getName().replaceAll(".*\\.|\\$.*", ""))
            .collect(toSet());

    assertThat(creators).containsExactlyInAnyOrderElementsOf(THREAD_CREATORS);
  }

  /** These would pass a request's inheritable thread-locals on, unlike {@code CleanThreads}. */
  @Test
  void noThreadInheritsFromItsCreator() {
    var inheriting = "(Thread|CustomizableThreadFactory|SimpleAsyncTaskExecutor)\\.<init>";

    assertThat(SPRING_MODULES.stream().flatMap(type -> type.getAccessesFromSelf().stream()))
        .noneMatch(
            to -> (to.getTargetOwner().getSimpleName() + "." + to.getName()).matches(inheriting));
  }

  private boolean createsThreads(JavaAccess<?> access) {
    return CREATES_THREADS
        .matcher(access.getTargetOwner().getName() + "." + access.getName())
        .matches();
  }

  @Test
  void importsPointDown() {
    var rule = layeredArchitecture().consideringOnlyDependenciesInLayers();
    var below = new ArrayList<String>();
    for (var floor : FLOORS) {
      var packages = floor.isEmpty() ? features() : floor;
      var usable = new ArrayList<>(below);
      if (floor.equals(API) || floor.equals(SHARED)) {
        usable.addAll(packages);
      }
      for (var name : packages) {
        rule = rule.layer(name).definedBy(ROOT + name);
      }
      for (var name : packages) {
        rule = rule.whereLayer(name).mayOnlyAccessLayers(usable.toArray(String[]::new));
      }
      below.addAll(packages);
    }
    rule.ignoreDependency(ENTRY, alwaysTrue())
        .ensureAllClassesAreContainedInArchitecture()
        .check(SPRING_MODULES);
  }

  private static List<String> features() {
    return SPRING_MODULES.stream()
        .map(type -> type.getPackageName().substring(ROOT.length()))
        .distinct()
        .filter(name -> name.matches("internal\\.\\w+"))
        .filter(name -> FLOORS.stream().noneMatch(floor -> floor.contains(name)))
        .toList();
  }

  @Test
  void packagesFormNoCycle() {
    slices()
        .matching(ROOT + "(**)")
        .should()
        .beFreeOfCycles()
        .ignoreDependency(ENTRY, alwaysTrue())
        .check(SPRING_MODULES);
  }
}
