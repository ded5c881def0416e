package io.memberlist.sample.demo;

import io.memberlist.cluster.Coordinator;
import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.sample.PriceList;
import org.springframework.context.ConfigurableApplicationContext;

/** What makes one start of a demo node an instance: its shards, its turn at the job, its cache. */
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
