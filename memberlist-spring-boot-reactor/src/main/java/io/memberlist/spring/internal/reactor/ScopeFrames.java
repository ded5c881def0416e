package io.memberlist.spring.internal.reactor;

import java.lang.StackWalker.StackFrame;

/** Reads from the calling thread's stack what neither Spring nor Reactor tells a hook. */
final class ScopeFrames {

  private static final String SUBSCRIBER = ScopeFrames.class.getPackageName() + ".ScopedSubscriber";
  private static final String COROUTINE = "kotlin.coroutines.jvm.internal.BaseContinuationImpl";

  private ScopeFrames() {}

  /**
   * Returns whether the code that bound a reactive transaction has since emitted into a sink. The
   * caller is then a subscriber of that sink, and has no transaction, or it would have bound it.
   */
  static boolean isWithinSink() {
    return StackWalker.getInstance()
        .walk(frames -> frames.takeWhile(frame -> !binds(frame)).anyMatch(ScopeFrames::emits));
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
                        .map(ScopeFrames::blocks)
                        .toList());
    return nesting.indexOf(true) > 0;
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
