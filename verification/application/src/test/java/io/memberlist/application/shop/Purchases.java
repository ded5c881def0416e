package io.memberlist.application.shop;

import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.ClusterEventsMissedEvent;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Publishes an event from each request, and counts those of all instances. */
@RestController
class Purchases {

  @ClusterEvent("purchased")
  public record Purchased(long id) {}

  private final JdbcClient database;
  private final ClusterEventPublisher publisher;
  private final Map<Long, Integer> heard = new ConcurrentHashMap<>();

  Purchases(JdbcClient database, ClusterEventPublisher publisher) {
    this.database = database;
    this.publisher = publisher;
  }

  @PostMapping("/products/{product}/purchases")
  @Transactional
  public long purchase(@PathVariable long product) {
    database
        .sql("select id from product where id = ? for share")
        .param(product)
        .query()
        .listOfRows();
    long id =
        database
            .sql("insert into purchase (shard) values (?) returning id")
            .param(ThreadLocalRandom.current().nextInt(Shipping.SHARDS))
            .query(Long.class)
            .single();
    publisher.publish(new Purchased(id));
    return id;
  }

  @GetMapping("/purchases/{id}/heard")
  public int timesHeard(@PathVariable long id) {
    return heard.getOrDefault(id, 0);
  }

  @EventListener
  public void count(Purchased event) {
    if (heard.merge(event.id(), 1, Integer::sum) > 1) {
      System.out.println("Heard twice: " + event);
    }
  }

  @EventListener
  public void missed(ClusterEventsMissedEvent event) {
    System.out.println("Missed events of " + event.getSender() + ": " + event.getCause());
  }
}
