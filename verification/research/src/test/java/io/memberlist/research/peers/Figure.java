package io.memberlist.research.peers;

import java.util.EnumSet;
import java.util.List;

/** What is measured, and for which numbers of members the table shows it. */
enum Figure {
  KILLED("a killed process is dropped by %d others, s", 8, 32),
  QUARTER_KILLED("8 members that are killed at once are dropped by %d others, s", 24),
  FROZEN("a frozen process is dropped by %d others, s", 8, 32),
  PAUSE("beside %d others, a member survives a pause of, s", 8, 32),
  SUSPECTED("a frozen process is suspected by %d others, s", 8, 32),
  CONVERGED("%d members know each other after the first is up, s", 8, 32),
  START_JIT("share of the JIT compilers in the CPU time of that start, %%", 32),
  CPU("idle CPU of one of %d members in a process, %% of a core", 8, 32),
  OWN_CPU("idle CPU of a process with one member, %% of a core", 8),
  OWN_JIT("of that in the JIT compilers, %% of a core", 8),
  EMPTY_CPU("idle CPU of that process without a member, %% of a core", 8),
  OWN_WAKE_UPS("wake-ups a second of a process with one member", 8),
  EMPTY_WAKE_UPS("wake-ups a second of that process without a member", 8),
  HEAP("heap of one of %d members, KiB", 8, 32),
  TRAFFIC("bytes a second that one of %d idle members sends"),
  SMALL_CPU("CPU for a message of 100 bytes, both sides, µs", 2),
  SMALL_ARRIVED("of these messages arrived, %%", 2),
  LARGE_CPU("CPU for a message of 1,200 bytes, both sides, µs", 2),
  LARGE_ARRIVED("of these messages arrived, %%", 2),
  CROWD_CPU("idle CPU of a process with one of %d members, %% of a core", 500),
  CROWD_HEAP("heap of that member, KiB", 500),
  CROWD_TRAFFIC("bytes a second that it sends", 500),
  SIMULATED_CONVERGED("%d simulated members know each other, s");

  static final EnumSet<Figure> FAILURES = EnumSet.range(KILLED, SUSPECTED);

  final String title;
  final List<Integer> rows;

  Figure(String title, Integer... rows) {
    this.title = title;
    this.rows = List.of(rows);
  }
}
