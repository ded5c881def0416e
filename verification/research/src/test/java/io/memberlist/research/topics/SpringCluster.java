package io.memberlist.research.topics;

import io.memberlist.Memberlist;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;

/** Instances of a Spring Boot application in this process. */
final class SpringCluster {

  /** The number and this text have the size of the others' messages. */
  private static final String TEXT = "x".repeat(Topic.MESSAGE_BYTES - Long.BYTES);

  @ClusterEvent("price-changed")
  public record PriceChanged(long number, String text) {}

  /** The list makes this one take the long way, through Jackson. */
  @ClusterEvent("prices-changed")
  public record PricesChanged(long number, List<String> texts) {}

  @EnableAutoConfiguration
  static class Listening {
    private volatile LongConsumer subscriber;

    @EventListener
    void changed(PriceChanged event) {
      subscriber.accept(event.number());
    }

    @EventListener
    void changed(PricesChanged event) {
      subscriber.accept(event.number());
    }
  }

  private SpringCluster() {}

  static Topic events(int members, Subscribers subscribers, boolean nested) {
    var instances = start(Listening.class, members);
    instances.forEach(each -> each.getBean(Listening.class).subscriber = subscribers.add());
    var publisher = instances.get(0).getBean(ClusterEventPublisher.class);
    return number ->
        publisher.publish(
            nested ? new PricesChanged(number, List.of(TEXT)) : new PriceChanged(number, TEXT));
  }

  static List<ApplicationContext> start(Class<?> application, int members, String... properties) {
    var instances = new ArrayList<ApplicationContext>();
    for (int i = 0; i < members; i++) {
      instances.add(
          new SpringApplicationBuilder(application)
              .properties(properties)
              .properties(
                  "spring.main.banner-mode=off",
                  "spring.application.name=prices",
                  "memberlist.name=n" + i,
                  "memberlist.bind-addr=" + Contender.LOOPBACK,
                  "memberlist.bind-port=" + (Contender.FIRST_PORT + i),
                  "memberlist.join.seeds=" + Contender.SEED)
              .run());
    }
    for (var each : instances) {
      var node = each.getBean(Memberlist.class);
      Subscribers.await(() -> node.numMembers() == members, "the members");
    }
    return instances;
  }
}
