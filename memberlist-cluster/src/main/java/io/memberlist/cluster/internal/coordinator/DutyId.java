package io.memberlist.cluster.internal.coordinator;

/** Says which duty is meant: being the coordinator, or running one job. */
sealed interface DutyId {

  DutyId COORDINATOR = new OfCoordinator();

  /** The coordinator role, which also runs the jobs that nobody has added. */
  record OfCoordinator() implements DutyId {
    @Override
    public String toString() {
      return "the role";
    }
  }

  /** A job that the application has added. */
  record OfJob(String name) implements DutyId {
    @Override
    public String toString() {
      return "the job " + name;
    }
  }

  default boolean isCoordinator() {
    return this instanceof OfCoordinator;
  }
}
