package io.memberlist.sample;

import io.memberlist.spring.cluster.RunOnCoordinator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * A scheduled job that runs on one instance and moves to another if that one is killed. It is
 * disabled in a process with demo nodes, because killing that process would also stop the live
 * page. The demo nodes run a job of their own.
 */
@Component
@EnableScheduling
@ConditionalOnProperty(name = "sample.demo-nodes", havingValue = "0", matchIfMissing = true)
class ReportJob {

  private static final Logger log = LoggerFactory.getLogger(ReportJob.class);

  @Scheduled(cron = "*/10 * * * * *")
  @RunOnCoordinator
  void send() {
    log.info("Sent the report");
  }
}
