package io.memberlist.spring.internal.jobs;

import io.memberlist.spring.cluster.RunOnCoordinator;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.Pointcut;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.scheduling.annotation.AsyncAnnotationAdvisor;

/** Adds a {@link JobGuard} to a bean's proxy, creating the proxy if necessary. */
final class GuardProxies extends AbstractBeanFactoryAwareAdvisingPostProcessor {

  private static final long serialVersionUID = 1L;
  private static final Pointcut GUARDED =
      new AnnotationMatchingPointcut(null, RunOnCoordinator.class, true);

  private GuardProxies(Advisor guard, @Nullable BeanFactory beans, boolean ofClass) {
    setBeforeExistingAdvisors(true);
    advisor = guard;
    if (beans != null) {
      setBeanFactory(beans);
    }
    if (ofClass) {
      setProxyTargetClass(true);
    }
  }

  /** Returns the proxy class that a bean of the given class will get. */
  static Class<?> typeOf(Class<?> type, String name, JobGuard guard, @Nullable BeanFactory beans) {
    var advisor = new DefaultPointcutAdvisor(GUARDED, guard);
    boolean ofClass = new JobShapes(type).needsClassProxy();
    return new GuardProxies(advisor, beans, ofClass).determineBeanType(type, name);
  }

  /**
   * Returns the proxy of a bean whose own class is {@code type}.
   *
   * @throws IllegalStateException if a proxy cannot intercept one of its methods
   */
  static Object of(
      Object bean, Class<?> type, String name, JobGuard guard, @Nullable BeanFactory beans) {
    var shapes = new JobShapes(type);
    shapes.checkClass(bean);
    boolean ofClass = !AopUtils.isJdkDynamicProxy(bean) && shapes.needsClassProxy();
    var advisor = new DefaultPointcutAdvisor(GUARDED, guard);
    var proxy =
        new GuardProxies(advisor, beans, ofClass).postProcessAfterInitialization(bean, name);
    // Move the guard inside @Async, so that it sees the job end rather than just its submission.
    if (proxy instanceof Advised chain
        && chain.indexOf(advisor) == 0
        && chain.getAdvisorCount() > 1
        && chain.getAdvisors()[1] instanceof AsyncAnnotationAdvisor) {
      chain.replaceAdvisor(advisor, new DefaultPointcutAdvisor(GUARDED, guard.beforeAsync()));
      chain.addAdvisor(2, advisor);
    }
    shapes.checkMethods(proxy);
    return proxy;
  }
}
