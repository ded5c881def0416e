package io.memberlist.spring.internal.status;

/** The progress of the node's startup, for features that must wait for it. */
public interface NodeStart {

  /** Used for a node that the application starts itself, so there is nothing to wait for. */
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
