package io.memberlist.application.shop;

import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Two caches, one behind the other: Spring's has the labels, and Hibernate's the products. */
@RestController
class Catalog {

  @ClusterEvent("repriced")
  public record Repriced(long id, long price) {}

  private final Products products;
  private final ClusterEventPublisher publisher;

  Catalog(Products products, ClusterEventPublisher publisher) {
    this.products = products;
    this.publisher = publisher;
  }

  @GetMapping("/products/{id}/price")
  public long price(@PathVariable long id) {
    return products.findById(id).orElseThrow().price;
  }

  @GetMapping("/products/{id}/label")
  @Cacheable(cacheNames = "labels", sync = true)
  public String label(@PathVariable long id) {
    return "EUR " + price(id);
  }

  @PostMapping("/products/{id}/price/{price}")
  @Transactional
  @CacheEvict(cacheNames = "labels", key = "#id")
  public void change(@PathVariable long id, @PathVariable long price) {
    products.findById(id).orElseThrow().price = price;
    publisher.publish(new Repriced(id, price));
  }
}
