package io.memberlist.spring.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.autoconfigure.OverrideAutoConfiguration;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.core.annotation.AliasFor;
import org.springframework.test.context.BootstrapWith;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/**
 * Annotation for a test slice that focuses on cluster membership. Loads only the starter's
 * auto-configurations and the application components matched by {@link #includeFilters()}. The
 * cluster is set up by {@link AutoConfigureMemberlist}.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@BootstrapWith(MemberlistTestContextBootstrapper.class)
@ExtendWith(SpringExtension.class)
@OverrideAutoConfiguration(enabled = false)
@AutoConfigureMemberlist
public @interface MemberlistTest {

  /** Properties of the environment, as {@code key=value}. */
  String[] properties() default {};

  /** Number of simulated peers. */
  @AliasFor(annotation = AutoConfigureMemberlist.class)
  int peers() default 2;

  /** Whether to apply the default filters, which include no components. */
  boolean useDefaultFilters() default true;

  /** Filters for the application components to include. */
  ComponentScan.Filter[] includeFilters() default {};

  /** Filters for components to exclude even if an include filter matches them. */
  ComponentScan.Filter[] excludeFilters() default {};

  /** Auto-configurations to leave out. */
  @AliasFor(annotation = ImportAutoConfiguration.class, attribute = "exclude")
  Class<?>[] excludeAutoConfiguration() default {};
}
