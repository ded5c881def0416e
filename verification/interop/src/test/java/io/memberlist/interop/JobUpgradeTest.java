package io.memberlist.interop;

import static io.memberlist.interop.TwoVersions.awaitLines;
import static io.memberlist.interop.TwoVersions.lines;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cron jobs and shards of real applications that are upgraded one by one, and then rolled back. */
@Tag("extended")
class JobUpgradeTest {

  /** The running processes, oldest first. */
  private final Map<String, ExternalProcess> line = new LinkedHashMap<>();

  private final List<ExternalProcess> all = new ArrayList<>();

  @Test
  void allNameTheOldestAndNoDueTimeRunsTwice(@TempDir Path folder) throws IOException {
    try (var versions = new TwoVersions(folder, "JobApplication")) {
      start(versions, "old-1");
      start(versions, "old-2");
      for (var name : List.of("new-1", "new-2", "old-3")) {
        start(versions, name);
        stopTheOldest();
      }
      stopTheOldest();
    }

    assertThat(all.stream().flatMap(each -> lines(each, "ran ").stream())).doesNotHaveDuplicates();
  }

  private void start(TwoVersions versions, String name) {
    var process = versions.start(name, "--spring.main.web-application-type=none");
    line.put(name, process);
    all.add(process);
    awaitTheOldestAtWork();
  }

  private void stopTheOldest() {
    line.remove(oldest()).terminate();
    awaitTheOldestAtWork();
  }

  private void awaitTheOldestAtWork() {
    for (var each : line.values()) {
      Await.until(
          () -> oldest() + " as the coordinator in " + each.logFile(),
          Applications.LIMIT,
          () -> lines(each, "coordinator ").contains("coordinator " + oldest()));
    }
    var coordinator = line.get(oldest());
    awaitLines(coordinator, "ran ", lines(coordinator, "ran ").size() + 2);
    line.values().stream()
        .filter(each -> each != coordinator)
        .forEach(each -> assertThat(lines(each, "ran ")).as("%s", each.logFile()).isEmpty());
    awaitAllShardsOnTheNewInstances();
  }

  private void awaitAllShardsOnTheNewInstances() {
    var owners = line.keySet().stream().filter(name -> name.startsWith("new")).toList();
    for (var name : owners) {
      var owner = line.get(name);
      int before = lines(owner, "shards ").size();
      var share = "shards " + 16 / owners.size();
      Await.until(
          () -> share + " in " + owner.logFile(),
          Applications.LIMIT,
          () -> lines(owner, "shards ").stream().skip(before).anyMatch(share::equals));
    }
  }

  private String oldest() {
    return line.keySet().iterator().next();
  }
}
