package io.memberlist.spring.test;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Map;
import org.springframework.boot.context.event.ApplicationContextInitializedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.CommandLinePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.StringUtils;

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
    // A profile that the application's own files activate is not the test's.
    var profiles = new ArrayList<>(event.getSpringApplication().getAdditionalProfiles());
    var arguments = sources.get(CommandLinePropertySource.COMMAND_LINE_PROPERTY_SOURCE_NAME);
    if (arguments != null
        && arguments.getProperty("spring.profiles.active") instanceof String all) {
      profiles.addAll(Arrays.asList(StringUtils.tokenizeToStringArray(all, ",")));
    }
    Map<String, Object> given =
        sources.get(Loopback.DEFAULTS) instanceof MapPropertySource defaults
            ? defaults.getSource()
            : Map.of();
    Loopback.apply(context, profiles, given);
  }
}
