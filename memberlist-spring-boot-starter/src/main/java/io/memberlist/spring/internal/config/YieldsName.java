package io.memberlist.spring.internal.config;

import io.memberlist.Config;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.ArrayList;
import java.util.List;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AutowireCandidateQualifier;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.MethodMetadata;
import org.springframework.util.ClassUtils;

/**
 * Skips a {@code @Bean} method if the application already has a bean of that name, as when its own
 * configuration class is called {@code MemberlistConfig}. The method's class must import {@link
 * Registrar}, which then defines the bean under another name. The registrar ignores the method's
 * other annotations, so use this only for a bean that must exist whenever there is no other of its
 * type.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@Conditional(YieldsName.IsFree.class)
public @interface YieldsName {

  /** Matches unless this context has a bean with the method's name. */
  final class IsFree implements Condition {

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata method) {
      return !context.getRegistry().isBeanNameInUse(((MethodMetadata) method).getMethodName());
    }
  }

  /**
   * Defines each bean whose name was taken, with the suffix {@code OfStarter}, unless a bean of its
   * type exists. The original name becomes its qualifier. Spring calls this after it has registered
   * the importing class's {@code @Bean} methods.
   */
  final class Registrar implements ImportBeanDefinitionRegistrar {

    private final BeanFactory beans;
    private final ClassLoader loader;

    Registrar(BeanFactory beans, ClassLoader loader) {
      this.beans = beans;
      this.loader = loader;
    }

    @Override
    public void registerBeanDefinitions(AnnotationMetadata owner, BeanDefinitionRegistry registry) {
      for (var method : owner.getAnnotatedMethods(YieldsName.class.getName())) {
        var name = method.getMethodName();
        if (registry.isBeanNameInUse(name) && namesOf(method.getReturnTypeName()).isEmpty()) {
          var definition = new RootBeanDefinition();
          definition.setFactoryBeanName(namesOf(owner.getClassName()).get(0));
          definition.setUniqueFactoryMethodName(name);
          definition.setAutowireMode(RootBeanDefinition.AUTOWIRE_CONSTRUCTOR);
          definition.addQualifier(new AutowireCandidateQualifier(Qualifier.class, name));
          registry.registerBeanDefinition(name + "OfStarter", definition);
        }
      }
    }

    /**
     * Returns the names of the beans of a type, in this context and its ancestors. Like Spring
     * Boot's conditions, it includes a parent's bean that a child hides with one of the same name.
     * It leaves out a {@link Config} that Spring would not inject into the starter's node.
     */
    private List<String> namesOf(String className) {
      var type = ClassUtils.resolveClassName(className, loader);
      var names = new ArrayList<String>();
      var next = beans;
      while (next instanceof ConfigurableListableBeanFactory factory) {
        for (var name : factory.getBeanNamesForType(type, true, false)) {
          if (type != Config.class || !isHiddenFromStartersNode(factory, name)) {
            names.add(name);
          }
        }
        next = factory.getParentBeanFactory();
      }
      return names;
    }

    /**
     * Returns whether the starter defines the node and the named bean is excluded from autowiring
     * by type, so that the node would not get it.
     */
    private boolean isHiddenFromStartersNode(ConfigurableListableBeanFactory factory, String name) {
      return factory.containsBeanDefinition(name)
          && factory.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition
          && !(definition.isAutowireCandidate() && definition.isDefaultCandidate())
          && beans instanceof ConfigurableListableBeanFactory local
          && new ApplicationBeans(local).leavesNodeToStarter();
    }
  }
}
