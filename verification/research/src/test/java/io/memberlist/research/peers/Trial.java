package io.memberlist.research.peers;

import io.memberlist.research.peers.HostProcess.Usage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One cluster of one library. Its members share a process, except for one more that has a process
 * of its own, to show what that costs.
 */
final class Trial {

  private static final int MESSAGES = 100_000;

  final Library library;
  private final int size;
  private final int firstPort;
  private final PeerFigures figures;
  private final List<HostProcess> processes = new ArrayList<>();
  private final Map<HostProcess, Usage> before = new HashMap<>();
  private HostProcess shared;
  private HostProcess single;
  private HostProcess empty;

  Trial(Library library, int size, int firstPort, PeerFigures figures) {
    this.library = library;
    this.size = size;
    this.firstPort = firstPort;
    this.figures = figures;
  }

  void start() throws IOException {
    shared = launch();
    shared.ask("start 0 1");
    var first = shared.usage();
    shared.ask("start 1 " + size);
    awaitSize(Figure.CONVERGED, first.nanos());
    if (wanted(Figure.START_JIT)) {
      var all = shared.usage();
      add(Figure.START_JIT, 100 * all.jitPercentSince(first) / all.cpuPercentSince(first));
    }
    if (wanted(Figure.EMPTY_CPU)) {
      empty = launch();
    }
  }

  void addSingle() throws IOException {
    if (wanted(Figure.OWN_CPU)) {
      int number = size + processes.size();
      single = launch();
      single.ask("start " + number + " " + (number + 1));
      shared.ask("await " + (size + 1));
    }
  }

  void beginIdle() throws IOException {
    for (var process : processes) {
      before.put(process, process.usage());
    }
  }

  void endIdle() throws IOException {
    var usage = shared.usage();
    add(Figure.CPU, usage.cpuPercentSince(before.get(shared)) / size);
    add(Figure.TRAFFIC, usage.bytesPerSecondSince(before.get(shared)) / size);
    if (wanted(Figure.EMPTY_CPU)) {
      add(Figure.OWN_JIT, single.usage().jitPercentSince(before.get(single)));
      endIdle(single, Figure.OWN_CPU, Figure.OWN_WAKE_UPS);
      endIdle(empty, Figure.EMPTY_CPU, Figure.EMPTY_WAKE_UPS);
    }
  }

  private void endIdle(HostProcess process, Figure cpu, Figure wakeUps) throws IOException {
    var usage = process.usage();
    add(cpu, usage.cpuPercentSince(before.get(process)));
    add(wakeUps, usage.wakeUpsPerSecondSince(before.get(process)));
  }

  void removeSingle() throws IOException {
    if (wanted(Figure.OWN_CPU)) {
      single.kill();
      shared.ask("await " + size);
    }
  }

  void flood() throws IOException {
    if (wanted(Figure.SMALL_CPU)) {
      flood(100, Figure.SMALL_CPU, Figure.SMALL_ARRIVED);
      flood(1200, Figure.LARGE_CPU, Figure.LARGE_ARRIVED);
    }
  }

  private void flood(int bytes, Figure cpu, Figure arrived) throws IOException {
    // Go needs no warm-up, and its figures are steady after far fewer of its slower messages
    int count = library == Library.GO ? MESSAGES / 5 : MESSAGES;
    var command = "flood " + bytes + " " + count;
    // twice, because on two cores the JIT compiler is still busy after the first time
    shared.ask(command);
    shared.ask(command);
    double begin = shared.cpuSeconds();
    add(arrived, 100.0 * shared.ask(command) / count);
    add(cpu, 1e6 * (shared.cpuSeconds() - begin) / count);
  }

  void stop() throws IOException {
    add(Figure.HEAP, shared.ask("stop") / 1024.0 / size);
  }

  void killAll() {
    processes.forEach(HostProcess::kill);
  }

  private HostProcess launch() throws IOException {
    var process = new HostProcess(library, firstPort);
    processes.add(process);
    process.ask("sent"); // answered once the process is up
    return process;
  }

  private void awaitSize(Figure figure, long begin) throws IOException {
    shared.ask("await " + size);
    add(figure, (System.nanoTime() - begin) / 1e9);
  }

  private boolean wanted(Figure figure) {
    return figure.rows.contains(size);
  }

  private void add(Figure figure, double value) {
    figures.add(figure, library, size, value);
  }
}
