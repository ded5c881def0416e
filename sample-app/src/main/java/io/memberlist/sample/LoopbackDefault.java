package io.memberlist.sample;

import java.util.List;
import java.util.Map;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Binds the node to loopback if all its seeds are on this machine. The starter does so by itself
 * only while there is no key.
 */
final class LoopbackDefault implements EnvironmentPostProcessor {

  @Override
  public void postProcessEnvironment(
      ConfigurableEnvironment environment, SpringApplication application) {
    var seeds =
        Binder.get(environment)
            .bind("memberlist.join.seeds", Bindable.listOf(String.class))
            .orElseGet(List::of);
    if (!seeds.isEmpty() && seeds.stream().allMatch(LoopbackDefault::isLocal)) {
      var defaults = Map.<String, Object>of("memberlist.bind-addr", "127.0.0.1");
      environment.getPropertySources().addLast(new MapPropertySource("loopback", defaults));
    }
  }

  private static boolean isLocal(String seed) {
    return seed.strip().startsWith("127.") || seed.strip().startsWith("localhost");
  }
}
