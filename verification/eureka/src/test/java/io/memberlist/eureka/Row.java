package io.memberlist.eureka;

/**
 * The rows of the table of lost calls, in the order in which they are measured. Those after which
 * Eureka's caches take long to settle come last.
 */
enum Row {
  NEW("a new instance is first called after, s"),
  READINESS("an instance's readiness group is DOWN"),
  BLOCKED("an instance's HTTP threads are blocked"),
  KILL("`kill -9`"),
  /**
   * The kernel still sends the vanished process's last heartbeat when the host is back. That would
   * renew the lease of a killed successor, so the row {@link #KILL} comes earlier.
   */
  VANISH("a host vanishes"),
  CUT("the caller is cut off from gossip, or from the Eureka server"),
  SIGTERM("SIGTERM"),
  ROLLING("a rolling restart");

  final String title;

  Row(String title) {
    this.title = title;
  }
}
