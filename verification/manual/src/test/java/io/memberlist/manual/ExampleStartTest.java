package io.memberlist.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.cluster.MemberlistCoordinator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The start's cost is mostly class loading, and unlike time, that can be counted on any machine.
 */
@Tag("long")
@Tag("sockets")
class ExampleStartTest {

  /** Before you raise this, run {@link ExampleStartBenchmark} and update the manual's figure. */
  private static final int CLASSES = 701;

  /** Lambdas and proxies are left out, because their number depends on the JVM and on Spring. */
  private static final Pattern OURS =
      Pattern.compile("\\] (io\\.memberlist\\.(?:(?!\\$Proxy|\\$\\$)[\\w.$])+) source: ");

  /**
   * The machinery of requests, ownership, key rotation, cluster events, the live page, the relays,
   * the table of seeds, name resolution and the delegates that the application lacks.
   */
  private static final Pattern UNUSED_BY_BOTH =
      Pattern.compile(
          "\\.cluster\\.(request|internal\\.(request|ownership|keys))\\."
              + "|\\.spring\\.internal\\.(bus|websocket|relay|seeds|discovery|codec)\\."
              + "|\\.(NodeRequests|NodeOwnership|Event(Reader|Writer|Listeners)|LocalEvents"
              + "|LocalReport|OverviewSource|SystemResolver|Composite(Alive|Merge|Ping)Delegate)$");

  private static final Pattern JOBS_AND_EVICTION =
      Pattern.compile(
          "\\.cluster\\.internal\\.(coordinator|runnow|standing)\\."
              + "|\\.(JobRunner|ScheduledJobs|EvictionSender|SharedCaches|CacheEvictions)$");

  @Test
  void theReadmesExampleLoadsAtMostATenthMoreOfOurClasses(@TempDir Path folder) throws Exception {
    var loaded = ourClasses(new ExampleProcess(folder), folder);
    System.out.println("The README's example loads " + loaded.size() + " of our classes");
    assertThat(loaded).contains(MemberlistCoordinator.class.getName());
    assertThat(loaded.size()).as("our classes in the start").isLessThan(CLASSES * 11 / 10);
    assertThat(loaded).filteredOn(UNUSED_BY_BOTH.asPredicate()).isEmpty();
  }

  @Test
  void anApplicationWithoutFeaturesLoadsNoneOfTheirMachinery(@TempDir Path folder)
      throws Exception {
    var loaded = ourClasses(ExampleProcess.withoutFeatures(folder), folder);

    assertThat(loaded).contains(MemberlistCoordinator.class.getName());
    assertThat(loaded).filteredOn(UNUSED_BY_BOTH.asPredicate()).isEmpty();
    assertThat(loaded).filteredOn(JOBS_AND_EVICTION.asPredicate()).isEmpty();
  }

  private static List<String> ourClasses(ExampleProcess process, Path folder) throws Exception {
    var log = folder.resolve("classes.log");
    process.run(
        true,
        "-Xlog:class+load:file=" + log,
        "-XX:TieredStopAtLevel=1",
        "-Dspring.backgroundpreinitializer.ignore=true");
    return OURS.matcher(Files.readString(log)).results().map(r -> r.group(1)).toList();
  }
}
