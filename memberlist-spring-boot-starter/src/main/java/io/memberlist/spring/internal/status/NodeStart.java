package io.memberlist.spring.internal.status;

/** The progress of the node's startup, for features that must wait for it. */
public interface NodeStart {

  /** The fallback when no {@code NodeStart} bean is available. It never waits. */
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
   * Runs an action once the node's first attempt to join has ended, or the node has started without
   * seeds. The action runs immediately if the application starts its node manually, and may never
   * run if the start fails.
   */
  void afterFirstAttempt(Runnable action);
}
