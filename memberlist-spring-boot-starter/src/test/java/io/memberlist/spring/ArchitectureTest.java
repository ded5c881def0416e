package io.memberlist.spring;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A feature can be read, changed and left out without the others. */
class ArchitectureTest {

  private static final String ROOT = "io.memberlist.spring.";

  private static final Path INTERNAL = Path.of("src/main/java/io/memberlist/spring/internal");

  private static final JavaClasses SPRING_MODULES =
      new ClassFileImporter()
          .importUrls(
              Stream.of(MemberlistAutoConfiguration.class, UiHub.class, JsonMapping.class)
                  .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                  .toList());

  private static final List<String> API =
      List.of("event", "cluster", "request", "observation", "discovery", "autoconfigure");

  private static final List<String> SHARED =
      List.of(
          "internal.aot",
          "internal.beans",
          "internal.boot3",
          "internal.codec",
          "internal.config",
          "internal.instances",
          "internal.json",
          "internal.relay",
          "internal.scheduling",
          "internal.spi",
          "internal.status",
          "internal.telemetry",
          "internal.transaction",
          "internal.ui");

  /**
   * The floors from the bottom to the top, each package with its sub-packages. The empty floor
   * stands for all other packages.
   */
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
          "KeepAliveThread",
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
          "UiHub");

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
        rule = rule.layer(name).definedBy(ROOT + name + "..");
      }
      for (var name : packages) {
        rule = rule.whereLayer(name).mayOnlyAccessLayers(usable.toArray(String[]::new));
      }
      below.addAll(packages);
    }
    rule.ignoreDependency(ENTRY, alwaysTrue())
        .ensureAllClassesAreContainedInArchitectureIgnoring(name(ROOT + "internal.package-info"))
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
  void noClassLiesLooseInInternal() throws IOException {
    assertThat(internalFilesByPackage().get(INTERNAL)).containsExactly("package-info.java");
  }

  @Test
  void noInternalPackageHasMoreThan35Files() throws IOException {
    assertThat(internalFilesByPackage())
        .allSatisfy((folder, files) -> assertThat(files).as("%s", folder).hasSizeLessThan(36));
  }

  private static Map<Path, List<String>> internalFilesByPackage() throws IOException {
    try (var files = Files.walk(INTERNAL)) {
      return files
          .filter(file -> file.toString().endsWith(".java"))
          .collect(
              groupingBy(
                  Path::getParent, mapping(file -> file.getFileName().toString(), toList())));
    }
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
