package io.memberlist.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/** The database, the instances that were started on it, and the load balancer's list. */
final class Deployment implements AutoCloseable {

  private final Database database = new Database();
  private final Path folder;
  private final List<String> commonArguments;
  private final List<Instance> started = new ArrayList<>();
  private final List<Instance> serving = new CopyOnWriteArrayList<>();

  Deployment(String name, String... commonArguments) throws Exception {
    this.folder = Path.of("target", "deployments", name).toAbsolutePath();
    this.commonArguments = List.of(commonArguments);
    // A test that has failed is run once more, and its logs must outlast that.
    var previous = folder.resolveSibling(name + "-previous");
    FileSystemUtils.deleteRecursively(previous);
    if (Files.exists(folder)) {
      Files.move(folder, previous);
    }
  }

  Database database() {
    return database;
  }

  /** Returns the instances that get requests, oldest first. */
  List<Instance> serving() {
    return List.copyOf(serving);
  }

  /** Starts instances at the same time, and returns when all are ready. */
  List<Instance> start(Version version, List<String> names, String... arguments)
      throws IOException {
    var all = new ArrayList<>(commonArguments);
    all.add("--spring.datasource.url=" + database.url());
    all.addAll(List.of(arguments));
    var instances = new ArrayList<Instance>();
    for (var name : names) {
      var instance = new Instance(name, folder, version, all);
      started.add(instance);
      instances.add(instance);
    }
    instances.forEach(Instance::awaitReady);
    return instances;
  }

  /** Sends requests to the instances, once they have had the second that a join may take. */
  void serve(List<Instance> instances) {
    awaitJobRuns(2);
    serving.addAll(instances);
  }

  void withdraw(Instance instance) {
    serving.remove(instance);
  }

  /** Waits until the jobs have run that many more due times, which are two seconds apart. */
  void awaitJobRuns(int count) {
    long now = System.currentTimeMillis() / 1000;
    Await.until(
        count + " more runs of the jobs",
        () -> database.number("select count(*) from job_run where due > ?", now) >= count);
  }

  /** Waits until the latest purchases were shipped by all of these instances, and by no other. */
  void awaitShippingBy(List<Instance> owners) {
    var names = owners.stream().map(Instance::name).collect(Collectors.toSet());
    var query = "select instance from shipment order by purchase desc limit 20";
    Await.until(
        names + " to ship", () -> Set.copyOf(database.list(String.class, query)).equals(names));
  }

  void assertEachPurchaseIsShippedOnce() {
    var open =
        "select count(*) from purchase where not exists (select from shipment where purchase = id)";
    Await.until("all purchases to be shipped", () -> database.number(open) == 0);
    assertThat(database.list(Long.class, "select purchase from shipment"))
        .isNotEmpty()
        .doesNotHaveDuplicates();
  }

  /** Covers the due times from that one, in seconds since the epoch, to the latest that has run. */
  void assertEachDueTimeRanOnceSince(long first) {
    long last = latestDueTime();
    // Runs that were made up for can end in any order.
    awaitJobRuns(1);
    var runs =
        database.list(
            Long.class,
            "select due from job_run where due between ? and ? order by due",
            first,
            last);
    assertThat(runs)
        .isEqualTo(LongStream.iterate(first, due -> due <= last, due -> due + 2).boxed().toList());
  }

  long latestDueTime() {
    return database.number("select max(due) from job_run");
  }

  /** Returns the lines that contain the text, from the logs of all instances, running or not. */
  List<String> logged(String text) {
    return started.stream()
        .flatMap(each ->
            each.log().stream().filter(line -> line.contains(text)).map(line -> each + ": " + line))
        .toList();
  }

  List<String> warnings() {
    return Stream.concat(logged(" WARN ").stream(), logged(" ERROR ").stream()).toList();
  }

  @Override
  public void close() throws IOException {
    started.forEach(Instance::kill);
    database.close();
  }
}
