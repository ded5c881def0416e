package io.memberlist.spring.internal.node.access;

import io.memberlist.spring.autoconfigure.MemberlistProperties;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * A bean that only an application without a web server has. That is either a worker, which the
 * starter keeps alive, or a one-off run, which exits when its work is done.
 */
public final class NonWebApplication {

  private static final String BATCH_JOB = "org.springframework.batch.core.job.Job";
  private static final String BATCH_5_JOB = "org.springframework.batch.core.Job";
  private static final String ENABLED_TASK =
      "org.springframework.cloud.task.listener.TaskLifecycleListener";

  // Transient, so that a JSON mapper that reads fields does not reach the encryption keys.
  private final transient ApplicationContext context;
  private final transient MemberlistProperties properties;

  public NonWebApplication(ApplicationContext context, MemberlistProperties properties) {
    this.context = context;
    this.properties = properties;
  }

  /** Returns whether the context belongs to an application without a web server. */
  public static boolean isPresentIn(ListableBeanFactory beans) {
    return beans.getBeanNamesForType(NonWebApplication.class, false, false).length > 0;
  }

  /** Returns whether it is a one-off run, by {@code memberlist.keep-alive} or else by its beans. */
  public boolean isOneOff() {
    return !properties.isKeepAlive() || (!properties.keepAliveRequested() && isJob());
  }

  /**
   * Returns whether this is a Spring Cloud Task, or has a Spring Batch job and a runner to launch
   * it at startup. The class path alone proves nothing, since a service may run jobs on request.
   */
  private boolean isJob() {
    return hasBean(ENABLED_TASK)
        || ((hasBean(BATCH_JOB) || hasBean(BATCH_5_JOB))
            && (hasBean(ApplicationRunner.class) || hasBean(CommandLineRunner.class)));
  }

  private boolean hasBean(String type) {
    var loader = context.getClassLoader();
    return ClassUtils.isPresent(type, loader) && hasBean(ClassUtils.resolveClassName(type, loader));
  }

  private boolean hasBean(Class<?> type) {
    return context.getBeanNamesForType(type).length > 0;
  }
}
