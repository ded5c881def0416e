package io.memberlist.spring.internal.node;

import io.memberlist.internal.driver.MemberlistFactory;
import io.memberlist.internal.guard.CleanThreads;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.NativeDetector;

/**
 * Loads the classes of the node and of the starter's beans in the background, while Spring creates
 * the web server and the application's beans. Nothing waits for it or uses its result.
 *
 * <p>It initializes none of them and runs none of their code. Much of the JDK reads its settings at
 * first use, and a bean of the application may be about to set them.
 */
final class WarmUp implements BeanFactoryPostProcessor {

  private static final Logger log = LoggerFactory.getLogger(WarmUp.class);

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
    if (!NativeDetector.inNativeImage()) {
      var types = startersTypes(beans);
      CleanThreads.withCurrentLoader().newThread("memberlist-warm-up", () -> load(types)).start();
    }
  }

  private static List<Class<?>> startersTypes(ConfigurableListableBeanFactory beans) {
    var types = new ArrayList<Class<?>>();
    for (var name : beans.getBeanDefinitionNames()) {
      if (name.startsWith("memberlist")) {
        var type = beans.getMergedBeanDefinition(name).getResolvableType().toClass();
        if (isOurs(type)) {
          types.add(type);
        }
      }
    }
    return types;
  }

  /** Leaves out the application's classes, which it may still want to weave as they are loaded. */
  private static boolean isOurs(Class<?> type) {
    return type.getName().startsWith("io.memberlist.");
  }

  private static void load(List<Class<?>> beans) {
    try {
      // Reflection verifies a class and loads the types that it names. Spring does the same to each
      // bean. Going further would reach the machinery of features that the application never uses.
      for (var type : beans) {
        var unusedMethods = type.getDeclaredMethods();
        var unusedFields = type.getDeclaredFields();
      }
      var parts = new HashSet<Class<?>>();
      for (var type : MemberlistFactory.roots()) {
        loadWithParts(type, parts);
      }
      log.trace("Loaded the beans {} and the node's parts {}", beans, parts);
    } catch (RuntimeException | LinkageError e) {
      log.debug("The warm-up ended early. If the cause matters, the start reports it", e);
    }
  }

  /** Follows only final fields, because the others often hold what is created at first use. */
  private static void loadWithParts(Class<?> type, Set<Class<?>> loaded) {
    if (isOurs(type) && loaded.add(type)) {
      for (var field : type.getDeclaredFields()) {
        if (Modifier.isFinal(field.getModifiers())) {
          loadWithParts(field.getType(), loaded);
        }
      }
    }
  }
}
