package io.memberlist.sample.demo;

import io.memberlist.cluster.Coordinator;
import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.cluster.keys.KeyRotation;
import io.memberlist.sample.PriceList;
import io.memberlist.spring.internal.overview.Overview;
import io.memberlist.spring.internal.ui.OverviewSource;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Holds a demo node's shard ownership, coordinator, key rotation, price cache and overview. Each
 * restart creates new ones.
 */
record NodeServices(
    ManagedOwnership ownership,
    Coordinator coordinator,
    KeyRotation rotation,
    ConfigurableApplicationContext context,
    Overview overview,
    OverviewSource overviewSource) {

  PriceList prices() {
    return context.getBean(PriceList.class);
  }

  void close() {
    overview.close();
    ownership.close();
    coordinator.close();
    rotation.close();
    context.close();
  }
}
