package io.memberlist.cluster.internal.codec;

/** Thrown for bytes that cannot be read. It shows none of their data, and so may be logged. */
public final class UnreadableException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  public UnreadableException(String messageWithoutData) {
    super(messageWithoutData);
  }

  /**
   * Keeps only the class and the stack trace of a failure, because the message of a parser or a
   * constructor may quote the data.
   */
  public static UnreadableException of(Throwable failure) {
    if (failure instanceof UnreadableException safe) {
      return safe;
    }
    boolean namesOnlyCode = failure instanceof LinkageError;
    var safe =
        new UnreadableException(namesOnlyCode ? failure.toString() : failure.getClass().getName());
    safe.setStackTrace(failure.getStackTrace());
    return safe;
  }

  /** Returns the same failure with a sentence that says what to do. */
  public UnreadableException withRemedy(String remedy) {
    var advised = new UnreadableException(getMessage() + ". " + remedy);
    advised.setStackTrace(getStackTrace());
    return advised;
  }
}
