package io.memberlist.simulator.time;

/** An action at a virtual time. An event must not be scheduled again while it is pending. */
public abstract class SimEvent {

  long at;

  /** Runs the action. The clock calls this method when the event is due. */
  protected abstract void fire();

  /** Returns the virtual time for which the event is scheduled. */
  protected final long at() {
    return at;
  }
}
