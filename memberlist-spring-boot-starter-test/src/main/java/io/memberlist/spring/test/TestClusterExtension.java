package io.memberlist.spring.test;

import io.memberlist.test.ClusterReport;
import io.memberlist.test.VirtualCluster;
import io.memberlist.test.internal.FailureReport;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.opentest4j.TestAbortedException;
import org.springframework.context.ApplicationContext;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/**
 * Injects the context's cluster, restores it and clears its events before each test, lets time pass
 * while a test waits, reports its state when a test fails, and stops the instances of a test.
 */
final class TestClusterExtension
    implements ParameterResolver, InvocationInterceptor, BeforeEachCallback, AfterEachCallback {

  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(TestClusterExtension.class);

  private static ApplicationContext application(ExtensionContext context) {
    return SpringExtension.getApplicationContext(context);
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == TestCluster.class
        && context.getTestMethod().isPresent();
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return application(context).getBean(TestCluster.class);
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    var application = application(context);
    var cluster = application.getBean(TestCluster.class);
    // After the test, @DirtiesContext may have closed the context, and asking would start another.
    context.getStore(NAMESPACE).put(TestCluster.class, cluster);
    cluster.restore();
    application.getBean(MemberlistEvents.class).clear();
  }

  @Override
  public void interceptTestMethod(
      Invocation<@Nullable Void> test,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    var cluster = application(context).getBean(TestCluster.class);
    try (var unused = cluster.virtual().advanceWhileWaiting()) {
      test.proceed();
    }
  }

  @Override
  public void interceptTestTemplateMethod(
      Invocation<@Nullable Void> test,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    interceptTestMethod(test, method, context);
  }

  @Override
  public void interceptBeforeEachMethod(
      Invocation<@Nullable Void> setUp,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    interceptTestMethod(setUp, method, context);
  }

  @Override
  public void afterEach(ExtensionContext context) {
    var cluster = context.getStore(NAMESPACE).get(TestCluster.class, TestCluster.class);
    if (cluster != null) {
      report(context, cluster.virtual());
      cluster.stopInstances();
    }
  }

  private static void report(ExtensionContext context, VirtualCluster cluster) {
    var failure = context.getExecutionException().orElse(null);
    if (failure == null || failure instanceof TestAbortedException) {
      return;
    }
    failure.addSuppressed(new ClusterReport(FailureReport.summary(cluster, null)));
    System.err.println(FailureReport.full(cluster, null));
  }
}
