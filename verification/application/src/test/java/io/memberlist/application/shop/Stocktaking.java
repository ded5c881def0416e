package io.memberlist.application.shop;

import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.cluster.RunOnCoordinator;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** A yearly job with a "run now" button. */
@RestController
@Profile("!web")
class Stocktaking {

  private final MemberlistCoordinator coordinator;
  private final JdbcClient database;
  private final String instance;

  Stocktaking(
      MemberlistCoordinator coordinator,
      JdbcClient database,
      @Value("${memberlist.name}") String instance) {
    this.coordinator = coordinator;
    this.database = database;
    this.instance = instance;
  }

  @Scheduled(cron = "0 0 2 1 1 *")
  @RunOnCoordinator(name = "stocktaking")
  public void takeStock() {
    database.sql("insert into stocktaking values (?)").param(instance).update();
  }

  @PostMapping("/stocktaking")
  public String runNow() {
    return coordinator.runNow("stocktaking").join().instance();
  }
}
