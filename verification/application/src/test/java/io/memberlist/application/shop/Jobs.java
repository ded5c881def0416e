package io.memberlist.application.shop;

import io.memberlist.spring.cluster.RunOnCoordinator;
import java.time.Instant;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * One of these jobs is due every two seconds, and records its due time. Each has a period of ten
 * seconds, so that a late run still knows which due time it is.
 */
@Component
@Profile("!web")
class Jobs {

  private final JdbcClient database;
  private final String instance;

  Jobs(JdbcClient database, @Value("${memberlist.name}") String instance) {
    this.database = database;
    this.instance = instance;
  }

  @Scheduled(cron = "0/10 * * * * *")
  @RunOnCoordinator
  public void bill() {
    record(0);
  }

  @Scheduled(cron = "2/10 * * * * *")
  @RunOnCoordinator
  public void remind() {
    record(2);
  }

  @Scheduled(cron = "4/10 * * * * *")
  @RunOnCoordinator
  public void restock() {
    record(4);
  }

  @Scheduled(cron = "6/10 * * * * *")
  @RunOnCoordinator
  public void report() {
    record(6);
  }

  @Scheduled(cron = "8/10 * * * * *")
  @RunOnCoordinator
  public void archive() {
    record(8);
  }

  private void record(int offset) {
    // A scheduler may start a job a millisecond early.
    long now = Instant.now().plusMillis(100).getEpochSecond();
    long due = now - Math.floorMod(now - offset, 10);
    database.sql("insert into job_run values (?, ?)").params(due, instance).update();
  }
}
