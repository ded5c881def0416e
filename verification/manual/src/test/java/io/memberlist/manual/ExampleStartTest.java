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
  private static final int CLASSES = 774;

  /** Lambdas and proxies are left out, because their number depends on the JVM and on Spring. */
  private static final Pattern OURS =
      Pattern.compile("\\] (io\\.memberlist\\.(?:(?!\\$Proxy|\\$\\$)[\\w.$])+) source: ");

  @Test
  void theReadmesExampleLoadsAtMostATenthMoreOfOurClasses(@TempDir Path folder) throws Exception {
    var loaded = ourClasses(new ExampleProcess(folder), folder);
    System.out.println("The README's example loads " + loaded.size() + " of our classes");
    assertThat(loaded).contains(MemberlistCoordinator.class.getName());
    assertThat(loaded.size()).as("our classes in the start").isLessThan(CLASSES * 11 / 10);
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
