package io.memberlist.spring.internal.transaction;

import java.lang.StackWalker.StackFrame;

/** Reads from the calling thread's stack what neither Spring nor Reactor tells a hook. */
final class CallStack {

  private static final String SUBSCRIBER = CallStack.class.getPackageName() + ".ScopedSubscriber";
  private static final String COROUTINE = "kotlin.coroutines.jvm.internal.BaseContinuationImpl";

  private CallStack() {}

  /**
   * Returns whether the code that bound a reactive transaction has since emitted into a sink. The
   * caller is then a subscriber of that sink, and has no transaction, or it would have bound it.
   */
  static boolean isWithinSink() {
    return StackWalker.getInstance()
        .walk(frames -> frames.takeWhile(frame -> !binds(frame)).anyMatch(CallStack::emits));
  }

  /** Returns whether a blocking transaction surrounds the caller's operator or coroutine. */
  static boolean isReactiveWithinBlocking() {
    if (ScopedSubscriber.CURRENT.get() == null) {
      return false;
    }
    var nesting =
        StackWalker.getInstance()
            .walk(
                frames ->
                    frames
                        .filter(frame -> binds(frame) || blocks(frame))
                        .map(CallStack::blocks)
                        .toList());
    return nesting.indexOf(true) > 0;
  }

  /**
   * Returns whether the caller is in an {@code afterCommit} callback.
   *
   * @param boundaries how many transactional methods and templates may be in between
   */
  static boolean isInAfterCommit(int boundaries) {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames
                    .filter(frame -> blocks(frame) || callsAfterCommit(frame))
                    .limit(boundaries + 1L)
                    .anyMatch(CallStack::callsAfterCommit));
  }

  private static boolean callsAfterCommit(StackFrame frame) {
    return frame.getClassName().endsWith(".transaction.support.TransactionSynchronizationUtils")
        && frame.getMethodName().equals("invokeAfterCommit");
  }

  private static boolean binds(StackFrame frame) {
    var type = frame.getClassName();
    return type.equals(SUBSCRIBER) || type.equals(COROUTINE);
  }

  private static boolean emits(StackFrame frame) {
    return frame.getClassName().startsWith("reactor.core.publisher.Sink")
        && frame.getMethodName().startsWith("tryEmit");
  }

  private static boolean blocks(StackFrame frame) {
    return frame.getClassName().endsWith(".transaction.support.TransactionTemplate")
        || frame.getMethodName().equals("invokeWithinTransaction");
  }
}
