package io.memberlist.spring.internal.node.delegates;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompositesTest {

  /** The compiler does not notice a missing override of a default method. */
  @ParameterizedTest
  @ValueSource(
      classes = {
        ApplicationDelegate.class,
        CompositeAliveDelegate.class,
        CompositeConflictDelegate.class,
        CompositeEventDelegate.class,
        CompositeMergeDelegate.class,
        CompositeMetricsListener.class,
        CompositePingDelegate.class
      })
  void everyCallbackIsForwarded(Class<?> composite) {
    assertThat(composite.getMethods())
        .noneMatch(method -> method.getDeclaringClass().isInterface());
  }
}
