package io.memberlist.application.shop;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Looks the cached label of a product up when it hears of a new price, and then keeps it. */
@RestController
class PriceBoard {

  private final Catalog catalog;
  private final Map<Long, String> lines = new ConcurrentHashMap<>();

  PriceBoard(Catalog catalog) {
    this.catalog = catalog;
  }

  @EventListener
  public void update(Catalog.Repriced event) {
    lines.put(event.id(), event.price() + ": " + catalog.label(event.id()));
  }

  /** Returns the price that was announced, and the label that the listener found. */
  @GetMapping("/products/{id}/board")
  public String line(@PathVariable long id) {
    return lines.getOrDefault(id, "");
  }
}
