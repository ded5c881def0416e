package io.memberlist.spring.test;

import java.util.Map;
import org.springframework.boot.context.event.ApplicationContextInitializedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.MapPropertySource;

/**
 * Applies {@link Loopback} to an application that a test starts by hand. The contexts of Spring
 * tests have had their turn when this event comes.
 */
final class LoopbackApplicationListener
    implements ApplicationListener<ApplicationContextInitializedEvent> {

  @Override
  public void onApplicationEvent(ApplicationContextInitializedEvent event) {
    var context = event.getApplicationContext();
    var sources = context.getEnvironment().getPropertySources();
    Map<String, Object> given =
        sources.get(Loopback.DEFAULTS) instanceof MapPropertySource defaults
            ? defaults.getSource()
            : Map.of();
    Loopback.apply(context, given);
  }
}
