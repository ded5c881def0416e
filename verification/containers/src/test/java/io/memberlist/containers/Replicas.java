package io.memberlist.containers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** The three containers of the application, as its users and its logs show them. */
final class Replicas {

  private static final Pattern REPORT = Pattern.compile("Report (\\d+) on ([\\w-]+)");

  private record Run(long due, String hostName) {
    Run(MatchResult line) {
      this(Long.parseLong(line.group(1)), line.group(2));
    }
  }

  private final Host host;
  private final String listAddresses;
  private final String logFiles;

  /**
   * Creates an instance.
   *
   * @param listAddresses a command that prints the address of each container
   * @param logFiles a pattern of the shell for the files in which the engine keeps their output
   */
  Replicas(Host host, String listAddresses, String logFiles) {
    this.host = host;
    this.listAddresses = listAddresses;
    this.logFiles = logFiles;
  }

  /** Waits until that many form one cluster, get each other's evictions, and run their job. */
  void awaitCluster(int size) throws IOException {
    Host.await(size + " instances that list each other")
        .until(() -> {
          var addresses = addresses();
          return addresses.size() == size
              && addresses.stream().allMatch(each -> hasMembers(host, each, size));
        });
    var addresses = addresses();
    for (var sender : addresses) {
      var before = addresses.stream().map(this::price).toList();
      host.run(request("DELETE", sender, "price"));
      Host.await("the eviction from " + sender)
          .until(() -> addresses.stream().map(this::price).noneMatch(before::contains));
    }
    long now = dueTime();
    Host.await("two more runs").until(() -> lastRun().filter(run -> run.due > now + 1).isPresent());
  }

  static boolean hasMembers(Host host, String address, int count) {
    return host.attempt(request("GET", address, "members")).equals(Optional.of("" + count));
  }

  private List<String> addresses() {
    return List.of(host.run(listAddresses).split("\\s+"));
  }

  private String price(String address) {
    return host.run(request("GET", address, "price"));
  }

  private static String request(String method, String address, String path) {
    return "curl -fsS --max-time 30 -X %s http://%s:8080/%s".formatted(method, address, path);
  }

  /** Returns the number of the latest due time of the job that runs every ten seconds. */
  static long dueTime() {
    return Instant.now().getEpochSecond() / 10;
  }

  /** Returns the host name of the container that has run the job last. */
  String coordinator() throws IOException {
    return lastRun().orElseThrow().hostName;
  }

  void assertEachDueTimeRanOnceSince(long first) throws IOException {
    long last = lastRun().orElseThrow().due;
    assertThat(runs().stream().map(Run::due).filter(due -> due >= first && due <= last))
        .as("the due times of %s", runs())
        .containsExactlyElementsOf(LongStream.rangeClosed(first, last).boxed().toList());
  }

  void assertNoDueTimeRanTwice() throws IOException {
    assertThat(runs()).extracting(Run::due).doesNotHaveDuplicates();
  }

  /** Counts the runs of the job that is due at the start, and then once a day. */
  long dailyRuns() throws IOException {
    return logs().lines().filter(line -> line.contains("Invoices sent")).count();
  }

  private Optional<Run> lastRun() throws IOException {
    return runs().stream().reduce((earlier, later) -> later);
  }

  private List<Run> runs() throws IOException {
    var lines = REPORT.matcher(logs()).results();
    return lines.map(Run::new).sorted(Comparator.comparingLong(Run::due)).toList();
  }

  /** An engine deletes a log with its container, so each gets a second name in "logs". */
  private String logs() throws IOException {
    var kept = Files.createDirectories(host.folder().resolve("logs"));
    host.attempt("for log in %s; do ln $log logs/${log//\\//-} || true; done".formatted(logFiles));
    try (var files = Files.list(kept)) {
      return files.map(Host::read).collect(Collectors.joining("\n"));
    }
  }
}
