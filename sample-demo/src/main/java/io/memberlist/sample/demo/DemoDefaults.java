package io.memberlist.sample.demo;

import io.memberlist.sample.PriceList;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Sets the demo's default properties, all of which can be overridden. Unless seeds are configured,
 * four demo nodes run in this process to form a cluster.
 *
 * <p>With demo nodes, the web server and the application's node bind to loopback. This keeps out
 * members on other hosts, which could not reach the demo nodes' loopback addresses.
 */
final class DemoDefaults implements EnvironmentPostProcessor {

  private static final int NODES = 4;
  private static final String LOOPBACK = "127.0.0.1";

  @Override
  public void postProcessEnvironment(
      ConfigurableEnvironment environment, SpringApplication application) {
    var binder = Binder.get(environment);
    var seeds = binder.bind("memberlist.join.seeds", Bindable.listOf(String.class));
    var wanted = binder.bind("sample.demo-nodes", Integer.class);
    boolean alone = !seeds.isBound() || seeds.get().stream().allMatch("none"::equals);
    int otherwise = alone ? NODES : 0;
    int nodes = wanted.isBound() ? wanted.get() : otherwise;
    Map<String, Object> defaults = new LinkedHashMap<>();
    defaults.put("sample.demo-nodes", nodes);
    if (nodes > 0) {
      defaults.put("memberlist.join.seeds", "none"); // The demo nodes join this one.
      defaults.put("server.address", LOOPBACK);
      defaults.put("memberlist.bind-addr", LOOPBACK);
      defaults.put("memberlist.cache-eviction.enabled", true);
      defaults.put("memberlist.cache-eviction.caches", PriceList.CACHE);
      // These classes have timers for this process's demo nodes only.
      defaults.put("memberlist.advice.ignore", "DemoCommands,DemoEvents,DemoViews,DemoWork");
    }
    environment.getPropertySources().addLast(new MapPropertySource("demoDefaults", defaults));
  }
}
