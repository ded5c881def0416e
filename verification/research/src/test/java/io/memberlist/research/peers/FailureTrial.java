package io.memberlist.research.peers;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A cluster of one library whose members share a process. Victims join it from a process of their
 * own, so that they can be killed, frozen and paused.
 */
final class FailureTrial implements AutoCloseable {

  /** Lets gossip about a newcomer die down before the newcomer fails. */
  private static final Duration SETTLING = Duration.ofSeconds(5);

  /** A start takes both cores, so only one cluster at a time starts members. */
  private static final ReentrantLock CORES = new ReentrantLock(true);

  /** Timers decide these figures, and the optimizing compiler would only compete with them. */
  private static final String[] BRIEF_JVM = {"-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"};

  private final Library library;
  private final int size;
  private final int firstPort;
  private final PeerFigures figures;
  private final HostProcess survivors;
  private HostProcess victims;
  private int nextNumber;

  FailureTrial(Library library, int size, int firstPort, PeerFigures figures) throws IOException {
    this.library = library;
    this.size = size;
    this.firstPort = firstPort;
    this.figures = figures;
    nextNumber = size;
    survivors = launch(0, size);
    survivors.ask("await " + size);
  }

  /** Kills so many members at once, and records the time until all others have dropped them. */
  void kill(Figure figure, int count) throws IOException, InterruptedException {
    addVictims(count);
    long begin = System.nanoTime();
    victims.kill();
    survivors.ask("await " + size);
    figures.add(figure, library, size, secondsSince(begin));
  }

  /** Freezes a member, and returns the seconds until all others have dropped it. */
  double freeze() throws IOException, InterruptedException {
    addVictims(1);
    long begin = System.nanoTime();
    victims.signal("STOP");
    if (library == Library.OURS) { // the others do not tell the application of a suspicion
      survivors.ask("alive " + size);
      figures.add(Figure.SUSPECTED, library, size, secondsSince(begin));
    }
    survivors.ask("await " + size);
    double seconds = secondsSince(begin);
    figures.add(Figure.FROZEN, library, size, seconds);
    victims.kill();
    return seconds;
  }

  /** Records the longest pause, in whole seconds up to a limit, that is survived so often. */
  void findSurvivedPause(int limit, int times) throws IOException, InterruptedException {
    int seconds = limit;
    addVictims(1);
    for (int survived = 0; survived < times; ) {
      if (survives(seconds)) {
        survived++;
      } else { // the longer pauses that were survived count for a shorter one too
        seconds--;
        victims.kill();
        survivors.ask("await " + size);
        addVictims(1);
      }
    }
    figures.add(Figure.PAUSE, library, size, seconds);
  }

  private boolean survives(int seconds) throws IOException, InterruptedException {
    victims.signal("STOP");
    boolean kept = staysWhole(Duration.ofSeconds(seconds));
    victims.signal("CONT");
    return kept && staysWhole(SETTLING);
  }

  private boolean staysWhole(Duration time) throws IOException, InterruptedException {
    for (long end = System.nanoTime() + time.toNanos(); end - System.nanoTime() > 0; ) {
      if (survivors.ask("fewest") <= size) {
        return false;
      }
      TimeUnit.MILLISECONDS.sleep(20);
    }
    return true;
  }

  private void addVictims(int count) throws IOException, InterruptedException {
    victims = launch(nextNumber, count);
    // the numbers are reused, because JGroups also binds the port 100 above each member's
    nextNumber = nextNumber + 2 * count < 100 ? nextNumber + count : size;
    survivors.ask("await " + (size + count));
    TimeUnit.NANOSECONDS.sleep(SETTLING.toNanos());
  }

  private HostProcess launch(int firstNumber, int count) throws IOException {
    CORES.lock();
    try {
      var process = new HostProcess(library, firstPort, BRIEF_JVM);
      process.ask("start " + firstNumber + " " + (firstNumber + count));
      return process;
    } finally {
      CORES.unlock();
    }
  }

  private static double secondsSince(long begin) {
    return (System.nanoTime() - begin) / 1e9;
  }

  @Override
  public void close() {
    survivors.kill();
    if (victims != null) {
      victims.kill();
    }
  }
}
