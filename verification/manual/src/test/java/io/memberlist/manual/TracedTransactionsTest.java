package io.memberlist.manual;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.opentelemetry.instrumentation.reactor.v3_1.ContextPropagationOperator;
import java.lang.reflect.Method;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.RegisterExtension;

/** OpenTelemetry's agent puts this hook into Reactor before the application starts. */
class TracedTransactionsTest extends R2dbcTransactionsTest {

  private static final ContextPropagationOperator TRACING = ContextPropagationOperator.create();

  /** H2's driver answers on the calling thread, so eight transactions share one stack. */
  @RegisterExtension
  static final InvocationInterceptor ON_A_LARGER_STACK =
      new InvocationInterceptor() {
        @Override
        public void interceptTestMethod(
            Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext all)
            throws Throwable {
          var task = new FutureTask<Void>(() -> assertDoesNotThrow(test::proceed), null);
          new Thread(null, task, "traced", 8 << 20).start();
          task.get();
        }
      };

  @BeforeAll
  static void trace() {
    TRACING.registerOnEachOperator();
  }

  @AfterAll
  static void reset() {
    TRACING.resetOnEachOperator();
  }
}
