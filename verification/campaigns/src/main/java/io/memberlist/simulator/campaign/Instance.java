package io.memberlist.simulator.campaign;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.simulator.node.SimNode;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One process of an {@link ApplicationCampaign}. Its replacement has the same name and machine. */
public final class Instance {

  private final SimNode machine;
  private final int id;
  private final long launchedAt;
  private @Nullable Memberlist memberlist;
  private boolean stopping;
  private boolean exited;
  private boolean crashed;

  Instance(SimNode machine, int id, long launchedAt) {
    this.machine = machine;
    this.id = id;
    this.launchedAt = launchedAt;
  }

  void create(Config config) {
    memberlist = machine.memberlist(config);
  }

  void beginStop() {
    stopping = true;
  }

  void cancelStop() {
    stopping = false;
  }

  void exit(boolean byCrash) {
    exited = true;
    crashed = byCrash;
  }

  /** Returns the number of this process among all of the run, counting from 0. */
  public int id() {
    return id;
  }

  /** Returns the name of the node. */
  public String name() {
    return machine.name();
  }

  /** Returns the simulated machine, which outlives this process. */
  public SimNode machine() {
    return machine;
  }

  /** Returns the node of this process, which exists from {@link Scenario#launch} on. */
  public Memberlist memberlist() {
    return Objects.requireNonNull(memberlist, "the process has not been launched yet");
  }

  /** Returns the virtual time at which the process was launched, in nanoseconds. */
  public long launchedAt() {
    return launchedAt;
  }

  /** Returns whether the process exists and its node is started, even if it is stalled. */
  public boolean running() {
    return !exited && machine.running();
  }

  /** Returns whether the process is paused or blocked, so that its application cannot act. */
  public boolean stalled() {
    return !exited && machine.stopped();
  }

  /** Returns whether the process has begun to stop gracefully. */
  public boolean stopping() {
    return stopping;
  }

  /** Returns whether the process has ended, in whatever way. */
  public boolean exited() {
    return exited;
  }

  /** Returns whether the process was killed or lost its machine. */
  public boolean crashed() {
    return crashed;
  }

  @Override
  public String toString() {
    return name() + "#" + id;
  }
}
