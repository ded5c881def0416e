package io.memberlist.spring.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;

/**
 * Adds the test context's node to an in-memory cluster in virtual time, alongside simulated peers
 * named {@code peer-1} and up. No socket is opened, and the application's own transport and seeds
 * are ignored.
 *
 * <p>Provides the {@link TestCluster} (also available as a test method parameter) and {@link
 * MemberlistEvents} beans. The cluster is restored before each test method. A failing test prints
 * the {@code memberlist.test.seed} property that reproduces the run.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ImportAutoConfiguration
@ExtendWith(TestClusterExtension.class)
public @interface AutoConfigureMemberlist {

  /** Number of simulated peers; with 0 the node is alone. */
  int peers() default 2;
}
