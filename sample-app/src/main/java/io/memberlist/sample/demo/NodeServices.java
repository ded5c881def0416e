package io.memberlist.sample.demo;

import io.memberlist.cluster.Coordinator;
import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.sample.PriceList;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Holds a demo node's shard ownership, coordinator and price cache. Each restart creates new ones.
 */
record NodeServices(
    ManagedOwnership ownership, Coordinator coordinator, ConfigurableApplicationContext context) {

  PriceList prices() {
    return context.getBean(PriceList.class);
  }

  void close() {
    ownership.close();
    coordinator.close();
    context.close();
  }
}
