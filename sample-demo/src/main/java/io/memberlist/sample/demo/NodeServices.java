package io.memberlist.sample.demo;

import io.memberlist.cluster.Coordinator;
import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.cluster.keys.KeyRotation;
import io.memberlist.sample.PriceList;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Holds a demo node's shard ownership, coordinator, key rotation and price cache. Each restart
 * creates new ones.
 */
record NodeServices(
    ManagedOwnership ownership,
    Coordinator coordinator,
    KeyRotation rotation,
    ConfigurableApplicationContext context) {

  PriceList prices() {
    return context.getBean(PriceList.class);
  }

  void close() {
    ownership.close();
    coordinator.close();
    rotation.close();
    context.close();
  }
}
