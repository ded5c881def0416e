package io.memberlist.spring.internal.node;

import io.memberlist.Memberlist;
import io.memberlist.internal.driver.DryRun;
import io.memberlist.internal.guard.CleanThreads;
import io.memberlist.metrics.micrometer.MemberlistMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;

/**
 * Loads the classes of the node and of the starter's beans in the background, while Spring creates
 * the web server and the application's beans. Nothing waits for it or uses its result.
 */
final class WarmUp implements BeanFactoryPostProcessor {

  private static final Logger log = LoggerFactory.getLogger(WarmUp.class);

  private static final String METER_REGISTRY = "io.micrometer.core.instrument.MeterRegistry";

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
    if (!NativeDetector.inNativeImage()) {
      var types = startersTypes(beans);
      CleanThreads.withCurrentLoader().newThread("memberlist-warm-up", () -> load(types)).start();
    }
  }

  /** Leaves out the application's classes, which it may still want to weave as they are loaded. */
  private static List<Class<?>> startersTypes(ConfigurableListableBeanFactory beans) {
    var types = new ArrayList<Class<?>>();
    for (var name : beans.getBeanDefinitionNames()) {
      if (name.startsWith("memberlist")) {
        var type = beans.getMergedBeanDefinition(name).getResolvableType().toClass();
        if (type.getName().startsWith("io.memberlist.")) {
          types.add(type);
        }
      }
    }
    return types;
  }

  private static void load(List<Class<?>> types) {
    try {
      var node = DryRun.run();
      for (var type : types) {
        // Reflection verifies a class and loads the types that it names, but runs none of its code.
        var unusedMethods = type.getDeclaredMethods();
        var unusedFields = type.getDeclaredFields();
      }
      if (ClassUtils.isPresent(METER_REGISTRY, WarmUp.class.getClassLoader())) {
        Meters.bind(node);
      }
      log.trace("Warmed up the node and {}", types);
    } catch (RuntimeException | LinkageError e) {
      log.debug("The warm-up ended early. If the cause matters, the start reports it", e);
    }
  }

  /** Is a class of its own, because Micrometer is optional. */
  private static final class Meters {

    static void bind(Memberlist node) {
      new MemberlistMetrics(node::statistics, "", Map.of(), false)
          .bindTo(new SimpleMeterRegistry());
    }
  }
}
