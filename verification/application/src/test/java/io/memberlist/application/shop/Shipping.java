package io.memberlist.application.shop;

import io.memberlist.cluster.Ownership;
import io.memberlist.cluster.Shards;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** An outbox without a lock: a purchase is shipped twice if its shard has two owners. */
@Component
@Profile("!web")
class Shipping {

  static final int SHARDS = 16;

  private final JdbcClient database;
  private final Shards shards;
  private final String instance;

  Shipping(JdbcClient database, Ownership ownership, @Value("${memberlist.name}") String instance) {
    this.database = database;
    this.shards = ownership.shards("shipping", SHARDS);
    this.instance = instance;
  }

  @Scheduled(fixedDelay = 250)
  void ship() {
    var mine = shards.mine();
    if (!mine.isEmpty()) {
      database
          .sql(
              """
              insert into shipment
              select id, :instance from purchase
              where shard in (:mine) and not exists (select from shipment where purchase = id)
              """)
          .param("instance", instance)
          .param("mine", mine)
          .update();
    }
  }
}
