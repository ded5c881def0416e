package io.memberlist.sample;

import io.memberlist.cluster.Ownership;
import io.memberlist.cluster.Shards;
import java.util.Set;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Work that is divided among the instances. Asking for shards also puts them on the live page. */
@RestController
public class ShardController {

  private final Shards orders;

  ShardController(Ownership ownership) {
    orders = orders(ownership);
  }

  /** Asks for the shards, of which all instances must use the same name and count. */
  public static Shards orders(Ownership ownership) {
    return ownership.shards("orders", 12);
  }

  /** The shards that this instance should work on now. */
  @GetMapping("/shards")
  Set<Integer> mine() {
    return orders.mine();
  }
}
