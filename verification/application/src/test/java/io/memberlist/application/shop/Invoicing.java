package io.memberlist.application.shop;

import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.event.MemberlistStoppedEvent;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** Background work that calls by name and publishes. Only the tests that need it switch it on. */
@RestController
@Profile("invoicing")
class Invoicing {

  @ClusterEvent("invoiced")
  record Invoiced(long invoice) {}

  @Configuration(proxyBeanMethods = false)
  @Profile("invoicing")
  @EnableAsync
  static class Clients {
    @Bean
    @LoadBalanced
    RestClient.Builder byName() {
      return RestClient.builder();
    }
  }

  private final JdbcClient database;
  private final ClusterEventPublisher publisher;
  private final RestClient.Builder client;
  private final String instance;

  Invoicing(
      JdbcClient database,
      ClusterEventPublisher publisher,
      @LoadBalanced RestClient.Builder client,
      @Value("${memberlist.name}") String instance) {
    this.database = database;
    this.publisher = publisher;
    this.client = client;
    this.instance = instance;
  }

  /** Takes as long as somebody else holds the lock of the invoice. */
  @PostMapping("/invoices/{invoice}")
  @Async
  @Transactional
  public void write(@PathVariable("invoice") long invoice) {
    database.sql("select pg_advisory_xact_lock(?)").param(invoice).query().singleRow();
    client.build().get().uri("http://shop/actuator/health/readiness").retrieve().toBodilessEntity();
    database.sql("insert into invoice values (?)").param(invoice).update();
    publisher.publish(new Invoiced(invoice));
  }

  /** Tells the test that the stop has passed the phases of the web server and the node. */
  @EventListener(MemberlistStoppedEvent.class)
  public void stopped() {
    System.out.println("Waiting for invoices");
  }

  @EventListener
  public void file(Invoiced event) {
    database.sql("insert into filing values (?, ?)").params(event.invoice(), instance).update();
  }
}
