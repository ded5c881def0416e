package io.memberlist.spring.internal.advice;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ReflectionUtils;

/** Finds unclustered Quartz schedulers. It uses reflection, since Quartz is not a dependency. */
final class Quartz {

  private final BeanFactory beans;
  private final OwnBeans own;
  private final Runnable firstJobAdded;
  private final Set<String> watched = ConcurrentHashMap.newKeySet();
  private final Set<String> used = ConcurrentHashMap.newKeySet();

  Quartz(BeanFactory beans, OwnBeans own, Runnable firstJobAdded) {
    this.beans = beans;
    this.own = own;
    this.firstJobAdded = firstJobAdded;
  }

  /** Returns the bean names of unclustered schedulers that are persistent or have had a job. */
  Set<String> unclustered() {
    var names = new TreeSet<String>();
    for (var type : own.present("org.quartz.Scheduler")) {
      own.existing(type).filter(name -> firesAlone(type, name)).forEach(names::add);
    }
    return names;
  }

  private boolean firesAlone(Class<?> type, String name) {
    var scheduler = beans.getBean(name);
    var metaData = get(type, scheduler, "getMetaData");
    if (get(metaData.getClass(), metaData, "isJobStoreClustered").equals(true)) {
      return false;
    }
    if (get(metaData.getClass(), metaData, "isJobStoreSupportsPersistence").equals(true)) {
      return true; // Assume that it has jobs, since asking would need a database connection.
    }
    if (watched.add(name)) {
      watch(type, scheduler, name);
    }
    return used.contains(name) || !((List<?>) get(type, scheduler, "getJobGroupNames")).isEmpty();
  }

  /** Listens for the scheduler's first job, which may be added after the advice has been logged. */
  private void watch(Class<?> type, Object scheduler, String name) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getName().equals("jobAdded") && used.add(name)) {
            firstJobAdded.run();
          }
          return ReflectionUtils.isObjectMethod(method) ? method.invoke(this, arguments) : null;
        };
    var getter = method(type, "getListenerManager");
    var add = method(getter.getReturnType(), "addSchedulerListener");
    var listener = Proxy.newProxyInstance(type.getClassLoader(), add.getParameterTypes(), handler);
    ReflectionUtils.invokeMethod(add, get(type, scheduler, getter.getName()), listener);
  }

  private static Object get(Class<?> type, Object target, String getter) {
    return Objects.requireNonNull(ReflectionUtils.invokeMethod(method(type, getter), target));
  }

  private static Method method(Class<?> type, String name) {
    return Objects.requireNonNull(BeanUtils.findMethodWithMinimalParameters(type, name));
  }
}
