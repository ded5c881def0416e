package io.memberlist.spring.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.internal.actuate.MemberlistSanitizingAutoConfiguration;
import io.micrometer.observation.ObservationRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.Sanitizer;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** A bean of the application that happens to have the name of one of ours switches nothing off. */
@Tag("sockets")
class TakenNamesTest {

  private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  MemberlistAutoConfiguration.class,
                  MemberlistObservationAutoConfiguration.class,
                  MemberlistSanitizingAutoConfiguration.class))
          .withPropertyValues(
              "memberlist.bind-addr=127.0.0.1",
              "memberlist.bind-port=0",
              "memberlist.leave.enabled=false",
              "memberlist.secret-key=" + KEY);

  @Test
  void keysStayMasked() {
    runner
        .withBean("memberlistSanitizingFunction", SanitizingFunction.class, () -> data -> data)
        .run(context -> {
          var sanitizer = new Sanitizer(context.getBeanProvider(SanitizingFunction.class));

          assertThat(
                  sanitizer.sanitize(new SanitizableData(null, "memberlist.secret-key", KEY), true))
              .isEqualTo(SanitizableData.SANITIZED_VALUE);
        });
  }

  @Test
  void theNodeStaysObserved() {
    runner
        .withBean(ObservationRegistry.class, ObservationRegistry::create)
        .withBean("memberlistObservation", Object.class)
        .run(context ->
            assertThat(context.getBean(Memberlist.class)).isInstanceOf(ObservedMemberlist.class));
  }
}
