package io.memberlist.interop;

import io.memberlist.interop.ClusterNode.KeyOperation;
import io.memberlist.interop.SoakMember.Change;
import io.memberlist.interop.SoakPlan.Fault;
import io.memberlist.interop.SoakPlan.Step;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * A cluster of our members, a Spring Boot application and members of the Go library, to which one
 * fault after the other happens while they talk to each other. After each, everybody has to know
 * who is there; and nobody may ever take somebody for dead to whom nothing was done.
 */
final class Soak implements AutoCloseable {

  /** Everybody but the first, which is the application. */
  private static final List<Kind> AGENTS =
      List.of(
          Kind.AGENT,
          Kind.AGENT,
          Kind.GO_0_7_0,
          Kind.GO_0_5_4,
          Kind.AGENT,
          Kind.AGENT,
          Kind.AGENT,
          Kind.GO_0_7_0,
          Kind.GO_0_5_4);

  /** So many of the first are never restarted, so that what they hold can be compared. */
  private static final int LASTING = 5;

  private static final int SEEDS = 3;
  private static final Duration LIMIT = Duration.ofMinutes(3);

  /** Old news has died out when nobody was told anything for so long. */
  private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final int TICKS_PER_MESSAGE = 5;
  private static final int MOST_FAILURES = 20;

  private final long seed;
  private final Path folder;
  private final SoakNetwork network = new SoakNetwork();
  private final SoakReport report = new SoakReport();
  private final List<String> addresses = new ArrayList<>();
  private final List<SoakMember> members = new ArrayList<>();
  private final List<String> keys = new ArrayList<>();
  private final List<String> failures = new ArrayList<>();
  private final Random load;

  /** Numbers of those who are down or stand still. */
  private final Set<Integer> silent = new HashSet<>();

  /** Numbers of those who are cut off from the others. */
  private final Set<Integer> island = new HashSet<>();

  /** Names of those to whom the present step does something. */
  private final Set<String> victims = new HashSet<>();

  /** Whether the present step cuts the network, also when that is over. */
  private boolean cut;

  private int generation;
  private int ticks;
  private long lastChange;

  Soak(long seed, Path folder) throws IOException {
    this.seed = seed;
    this.folder = Files.createDirectories(folder);
    load = new Random(seed);
    keys.add(newKey(0));
  }

  /** Goes on for that long and returns what went wrong. */
  List<String> run(Duration duration) throws IOException {
    start();
    var plan = new SoakPlan(seed, LASTING, members.size() - LASTING);
    var end = System.nanoTime() + duration.toNanos();
    for (int number = 1; System.nanoTime() - end < 0 && failures.size() < MOST_FAILURES; number++) {
      perform(number, plan.next());
      members.subList(0, LASTING).forEach(each -> report.sample(each.name, each.usage()));
    }
    failures.addAll(report.growth());
    say(report.toString() + messages() + " user messages have reached those agents");
    return failures;
  }

  private long messages() {
    return members.subList(0, LASTING).stream()
        .filter(SoakAgent.class::isInstance)
        .mapToLong(each -> ((SoakAgent) each).messages())
        .sum();
  }

  private void start() throws IOException {
    for (int i = 0; i <= AGENTS.size(); i++) {
      addresses.add(network.add());
    }
    for (int i = 0; i <= AGENTS.size(); i++) {
      members.add(started(i, baseName(i)));
    }
    say("seed " + seed + ", " + members.size() + " members");
    seconds("the start", this::awaitAgreement);
  }

  private static String baseName(int number) {
    return number == 0 ? "application" : AGENTS.get(number - 1) + "-" + number;
  }

  private SoakMember started(int number, String name) throws IOException {
    var address = addresses.get(number);
    var machine = network.on(address);
    var seeds = addresses.subList(0, SEEDS);
    return number == 0
        ? new SoakApplication(name, address, machine, keys, seeds)
        : new SoakAgent(AGENTS.get(number - 1), name, address, machine, keys, seeds, folder);
  }

  private void perform(int number, Step step) throws IOException {
    var what =
        "step %d, %s of %s, %d %% loss"
            .formatted(number, step.fault(), step.victims(), step.lossPercent());
    cut = step.fault() == Fault.PARTITION || step.fault() == Fault.BLIP;
    network.lose(step.lossPercent());
    step.victims().forEach(victim -> victims.add(members.get(victim).name));
    var noticed =
        seconds(
            what,
            () -> {
              inject(step);
              if (step.fault().noticed) {
                awaitAgreement();
              } else {
                pass(TimeUnit.MILLISECONDS.toNanos(step.millis()));
              }
            });
    var whole =
        seconds(
            what + ", afterwards",
            () -> {
              heal(step);
              awaitAgreement();
            });
    seconds(
        what + ", in the end",
        () -> {
          Await.until(() -> "silence", LIMIT, this::isQuiet);
          awaitAgreement();
        });
    victims.clear();
    report.add(step.fault(), noticed, whole);
    say("%s: noticed after %.1f s, over after %.1f s".formatted(what, noticed, whole));
  }

  private interface Part {
    void run() throws IOException;
  }

  /** How long a part of a step takes; if it fails, the next one comes nevertheless. */
  private double seconds(String what, Part part) throws IOException {
    var start = System.nanoTime();
    try {
      part.run();
    } catch (AssertionError | RuntimeException e) {
      fail(what + ": " + e);
    }
    return (System.nanoTime() - start) / 1e9;
  }

  private void inject(Step step) throws IOException {
    if (step.fault() == Fault.NEW_KEY) {
      changeKey();
    } else if (cut) {
      island.addAll(step.victims());
      network.cutOff(step.victims().stream().map(addresses::get).toList());
    }
    for (int victim : step.victims()) {
      var member = members.get(victim);
      switch (step.fault()) {
        case CRASH -> member.close();
        case LEAVE -> member.leave();
        case FREEZE, HICCUP -> member.signal("STOP");
        case RESTART -> restart(victim, member.name);
        case REPLACE -> restart(victim, baseName(victim) + "-" + ++generation);
        case PARTITION, BLIP, NEW_KEY -> {}
      }
      switch (step.fault()) {
        case CRASH, LEAVE, FREEZE, HICCUP -> silent.add(victim);
        default -> {}
      }
    }
  }

  /** Undoes what the step has done, and starts whoever is down. */
  private void heal(Step step) throws IOException {
    island.clear();
    network.connect();
    if (step.fault() == Fault.FREEZE || step.fault() == Fault.HICCUP) {
      step.victims().forEach(victim -> members.get(victim).signal("CONT"));
    }
    silent.clear();
    for (int i = 0; i < members.size(); i++) {
      if (!members.get(i).isAlive()) {
        restart(i, members.get(i).name);
      }
    }
  }

  private void restart(int number, String name) throws IOException {
    members.get(number).close();
    members.set(number, started(number, name));
  }

  /** As the page about security says: each operation everywhere before the next. */
  private void changeKey() {
    var old = keys.get(0);
    var next = newKey(++generation);
    members.forEach(member -> member.keyring(KeyOperation.ADD, next));
    members.forEach(member -> member.keyring(KeyOperation.USE, next));
    members.forEach(member -> member.keyring(KeyOperation.REMOVE, old));
    keys.set(0, next);
  }

  private static String newKey(int number) {
    return "soak key %07d".formatted(number);
  }

  /** Waits until everybody sees those whom it can reach. */
  private void awaitAgreement() {
    Await.until(
        () -> "agreement, but " + disagreement(),
        LIMIT,
        () -> {
          pass(TICK_NANOS);
          return disagreement().isEmpty();
        });
  }

  private List<String> disagreement() {
    return observers()
        .filter(each -> !members.get(each).view.equals(reachable(each)))
        .mapToObj(each -> members.get(each).name + " sees " + members.get(each).view)
        .toList();
  }

  private IntStream observers() {
    return IntStream.range(0, members.size()).filter(each -> !silent.contains(each));
  }

  private Set<String> reachable(int observer) {
    var names = new TreeSet<String>();
    observers()
        .filter(each -> island.contains(each) == island.contains(observer))
        .forEach(each -> names.add(members.get(each).name));
    return names;
  }

  private boolean isQuiet() {
    pass(TICK_NANOS);
    return System.nanoTime() - lastChange > QUIET_NANOS;
  }

  /** Lets time pass, in which the members talk and are listened to. */
  private void pass(long nanos) {
    var end = System.nanoTime() + nanos;
    do {
      LockSupport.parkNanos(Math.min(nanos, TICK_NANOS));
      for (var member : members) {
        member.takeChanges().forEach(change -> judge(member, change));
      }
      observers()
          .filter(each -> !members.get(each).isAlive())
          .forEach(each -> {
            throw new AssertionError(members.get(each).name + " has ended by itself");
          });
      if (++ticks % TICKS_PER_MESSAGE == 0) {
        talk();
      }
    } while (System.nanoTime() - end < 0);
  }

  private void judge(SoakMember observer, Change change) {
    lastChange = System.nanoTime();
    if (change.came() || isExcused(observer.name, change.member())) {
      return;
    }
    fail(
        "invented: %s lost %s (%s), to whom nothing was done; victims are %s"
            .formatted(observer.name, change.member(), change.reason(), victims));
  }

  /** The parts of a cut network lose each other, and tell each other so when they meet again. */
  private boolean isExcused(String observer, String lost) {
    if (!cut) {
      return victims.contains(lost);
    }
    return island.isEmpty() || victims.contains(lost) != victims.contains(observer);
  }

  /** Somebody who is well sends something to somebody else who is. */
  private void talk() {
    var well =
        observers()
            .mapToObj(members::get)
            .filter(each -> each instanceof SoakAgent && !victims.contains(each.name))
            .map(SoakAgent.class::cast)
            .toList();
    var from = well.get(load.nextInt(well.size()));
    var to = well.get(load.nextInt(well.size()));
    switch (load.nextInt(8)) {
      case 0 -> from.send(true, to.name, load.nextInt(30_000));
      case 1, 2 -> from.broadcast(1 + load.nextInt(400));
      default -> from.send(false, to.name, load.nextInt(1_200));
    }
  }

  private void fail(String what) {
    failures.add("seed " + seed + ": " + what);
    say("FAILED " + what);
  }

  private void say(String line) {
    var text = LocalTime.now().truncatedTo(ChronoUnit.SECONDS) + " " + line + "\n";
    System.out.print(text);
    try {
      Files.writeString(
          folder.resolve("soak.log"), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    members.forEach(SoakMember::close);
    network.close();
  }
}
