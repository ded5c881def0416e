package io.memberlist.sample;

import io.memberlist.spring.cluster.RunOnCoordinator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * A job that runs on one process, and moves when that is killed. Beside demo nodes it is absent,
 * because they run one that a visitor can move without killing the page.
 */
@Component
@EnableScheduling
@ConditionalOnProperty(name = "sample.demo-nodes", havingValue = "0")
class ReportJob {

  private static final Logger log = LoggerFactory.getLogger(ReportJob.class);

  @Scheduled(cron = "*/10 * * * * *")
  @RunOnCoordinator
  void send() {
    log.info("Sent the report");
  }
}
