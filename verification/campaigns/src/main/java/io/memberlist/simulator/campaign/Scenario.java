package io.memberlist.simulator.campaign;

import io.memberlist.Config;

/**
 * The application that an {@link ApplicationCampaign} runs on every node, and its checks. One
 * scenario sees all processes of one run. Whatever one of its methods throws fails the run.
 */
@FunctionalInterface
public interface Scenario {

  /** Changes the configuration of a new process, for example to give it metadata. */
  default void configure(Instance instance, Config.Builder config) {}

  /** Installs the application in a new process, whose node has not been started yet. */
  void launch(Instance instance);

  /** Says that the node has started, and is about to join. A node restart repeats this. */
  default void started(Instance instance) {}

  /** Says that the node has reached another one, or that no other one is running. */
  default void joined(Instance instance) {}

  /** Says that the process is about to leave and shut down. This method may block. */
  default void stopping(Instance instance) {}

  /** Says that the process has exited. {@link Instance#crashed} says how. */
  default void exited(Instance instance) {}

  /** Says that a fault is about to be injected. */
  default void faultBegins(Fault fault) {}

  /** Says that the network is whole again. Stalls and restarts still run their course. */
  default void faultsEnded() {}

  /** Checks what must always hold. It is called every 10 ms of virtual time. */
  default void check() {}

  /** Checks the result, after the member lists have agreed for 15 s. It may advance the clock. */
  default void checkAtEnd() {}
}
