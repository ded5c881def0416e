package io.memberlist.cluster.request;

/** How a request ended at one addressee: as a value, a failure or missing. */
public sealed interface Answer<A> {

  /** Returns the name of the addressee, which is empty if the owner of a key was not found. */
  String member();

  /** The handler has returned a value. */
  record Value<A>(String member, A value) implements Answer<A> {}

  /**
   * The addressee has said that there is no value.
   *
   * @param message says why, for people
   */
  record Failure<A>(String member, Cause cause, String message) implements Answer<A> {

    /** Why there is no value. The handler has run only for the last two. */
    public enum Cause {
      /** The member has no handler for the type, or takes no requests at all. */
      NO_HANDLER,
      /** Too many requests were waiting at the member. */
      BUSY,
      /** The member could not read the request, or found it too large. */
      BAD_REQUEST,
      /** The handler has thrown an exception. */
      HANDLER_FAILED,
      /** The answer could not be written or read, or was too large. */
      BAD_ANSWER
    }
  }

  /** No answer has come. The handler may have run, and may still run within the next minute. */
  record Missing<A>(String member, Cause cause) implements Answer<A> {

    /** Why the asker waits no longer. */
    public enum Cause {
      /** The time of the request has run out. */
      TIMED_OUT,
      /** The addressee is no member, has left or has been declared dead. */
      GONE,
      /** The asker's own node is stopping, or has had a fatal error. */
      STOPPED,
      /** No instance is ready to own the key, so nobody was asked. */
      NO_OWNER
    }
  }
}
