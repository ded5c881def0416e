package io.memberlist.spring.internal.events;

import java.util.Collection;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.generate.GenerationContext;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.beans.factory.aot.BeanRegistrationAotContribution;
import org.springframework.beans.factory.aot.BeanRegistrationAotProcessor;
import org.springframework.beans.factory.aot.BeanRegistrationCode;
import org.springframework.beans.factory.aot.BeanRegistrationCodeFragments;
import org.springframework.beans.factory.aot.BeanRegistrationCodeFragmentsDecorator;
import org.springframework.beans.factory.support.InstanceSupplier;
import org.springframework.beans.factory.support.RegisteredBean;
import org.springframework.javapoet.CodeBlock;

/**
 * Finds the cluster event types at build time, because a native image has no class path to scan. It
 * lists them in the generated bean definition and registers reflection hints for serializing them.
 */
final class EventTypesAotProcessor implements BeanRegistrationAotProcessor {

  @Override
  public @Nullable BeanRegistrationAotContribution processAheadOfTime(RegisteredBean bean) {
    var name = bean.getBeanName();
    if (!name.equals(MemberlistClusterEventsAutoConfiguration.TYPES)) {
      return null;
    }
    var registry = bean.getBeanFactory().getBean(name, ClusterEventTypes.class);
    registry.refuseNamesakes(new HeardTypes(bean.getBeanFactory()));
    var types = registry.all();
    return BeanRegistrationAotContribution.withCustomCodeFragments(
        fragments -> new FoundTypes(fragments, types));
  }

  private static final class FoundTypes extends BeanRegistrationCodeFragmentsDecorator {

    private final Collection<Class<?>> types;

    FoundTypes(BeanRegistrationCodeFragments fragments, Collection<Class<?>> types) {
      super(fragments);
      this.types = types;
    }

    @Override
    public CodeBlock generateInstanceSupplierCode(
        GenerationContext context, BeanRegistrationCode code, boolean allowDirectShortcut) {
      new BindingReflectionHintsRegistrar()
          .registerReflectionHints(
              context.getRuntimeHints().reflection(), types.toArray(Class<?>[]::new));
      var supplier =
          CodeBlock.builder()
              .add(
                  "$T.of(bean -> $T.named(bean.getBeanFactory().getBeanClassLoader()",
                  InstanceSupplier.class,
                  ClusterEventTypes.class);
      types.stream().map(Class::getName).sorted().forEach(name -> supplier.add(", $S", name));
      return supplier.add("))").build();
    }
  }
}
