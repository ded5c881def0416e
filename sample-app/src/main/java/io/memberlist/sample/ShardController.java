package io.memberlist.sample;

import io.memberlist.cluster.Ownership;
import io.memberlist.cluster.Shards;
import java.util.Set;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Divides work among the instances as shards, which the live page also shows. */
@RestController
public class ShardController {

  private final Shards orders;

  ShardController(Ownership ownership) {
    orders = orders(ownership);
  }

  /** Returns the 12 shards named "orders". All instances must use the same name and count. */
  public static Shards orders(Ownership ownership) {
    return ownership.shards("orders", 12);
  }

  /** Returns the shards that this instance currently owns. */
  @GetMapping("/shards")
  Set<Integer> mine() {
    return orders.mine();
  }
}
