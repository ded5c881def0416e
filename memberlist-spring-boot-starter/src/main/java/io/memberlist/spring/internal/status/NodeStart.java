package io.memberlist.spring.internal.status;

/** How far the application is with the start of its node, for what has to wait for that. */
public interface NodeStart {

  /** Stands for a node that the application starts itself. */
  NodeStart BY_HAND =
      new NodeStart() {
        @Override
        public boolean isStartExpected() {
          return false;
        }

        @Override
        public void afterFirstAttempt(Runnable action) {
          action.run();
        }
      };

  /** Returns whether the application is starting, and has yet to start its node. */
  boolean isStartExpected();

  /**
   * Runs an action once the node has made its first attempt to join, or has started without seeds.
   * It may never run if the start fails.
   */
  void afterFirstAttempt(Runnable action);
}
