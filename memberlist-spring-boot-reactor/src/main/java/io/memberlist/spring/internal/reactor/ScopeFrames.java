package io.memberlist.spring.internal.reactor;

import java.lang.StackWalker.StackFrame;

/** Inspects the call stack for information that Spring and Reactor do not give to hooks. */
final class ScopeFrames {

  private static final String SUBSCRIBER = ScopeFrames.class.getPackageName() + ".ScopedSubscriber";
  private static final String COROUTINE = "kotlin.coroutines.jvm.internal.BaseContinuationImpl";

  private ScopeFrames() {}

  /**
   * Returns whether the stack shows that a sink began to emit after the current transaction was
   * bound. That transaction then belongs to the emitting code, and not to the caller, which is one
   * of the sink's subscribers.
   */
  static boolean isWithinSink() {
    return StackWalker.getInstance()
        .walk(frames -> frames.takeWhile(frame -> !binds(frame)).anyMatch(ScopeFrames::emits));
  }

  /** Returns whether the caller's reactive transaction is nested inside a blocking one. */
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
