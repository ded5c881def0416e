package io.memberlist.containers.orders;

import io.memberlist.Memberlist;
import io.memberlist.spring.cluster.RunOnCoordinator;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** The README's application: a cache and jobs. All that concerns the network comes from outside. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableCaching
@EnableScheduling
@Import({Orders.Api.class, Orders.Jobs.class})
public class Orders {

  public static void main(String[] arguments) {
    new SpringApplicationBuilder(Orders.class)
        .properties(
            Map.of("spring.application.name", "orders", "memberlist.cache-eviction.enabled", true))
        .run(arguments);
  }

  @RestController
  static class Api {

    private final Memberlist node;

    Api(Memberlist node) {
      this.node = node;
    }

    /** Counts the members, and fails unless each answers over UDP. */
    @GetMapping("/members")
    public int members() {
      var members = node.members();
      for (var each : members) {
        node.ping(each.name(), new InetSocketAddress(each.host(), each.port()));
      }
      return members.size();
    }

    /** Differs after each eviction. */
    @GetMapping("/price")
    @Cacheable("prices")
    public String price() {
      return UUID.randomUUID().toString();
    }

    @DeleteMapping("/price")
    @CacheEvict("prices")
    public void priceChanged() {}
  }

  static class Jobs {

    /** Prints the number of its due time. A scheduler may start a job a millisecond early. */
    @Scheduled(cron = "*/10 * * * * *")
    @RunOnCoordinator
    public void report() {
      long due = Instant.now().plusMillis(100).getEpochSecond() / 10;
      System.out.println("Report " + due + " on " + System.getenv("HOSTNAME"));
    }

    @Scheduled(fixedDelay = 1, timeUnit = TimeUnit.DAYS)
    @RunOnCoordinator
    public void invoice() {
      System.out.println("Invoices sent");
    }
  }
}
