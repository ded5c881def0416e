package io.memberlist.twins;

import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.twins.runner.Allowed;
import io.memberlist.twins.runner.Journal;
import io.memberlist.twins.runner.Launch;
import io.memberlist.twins.runner.Launch.End;
import io.memberlist.twins.runner.Library;
import jakarta.annotation.PreDestroy;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.quartz.Job;
import org.quartz.JobBuilder;
import org.quartz.JobDetail;
import org.quartz.JobExecutionContext;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.Trigger;
import org.quartz.TriggerBuilder;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.ExitCodeGenerator;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Programs that start, stop or run once, in real processes. */
@Tag("long")
@Tag("sockets")
class ProcessTwinsTest {

  private static Launch inPod(Class<?> bean, Library... libraries) {
    return Launch.of(bean, libraries)
        .variable("KUBERNETES_SERVICE_HOST", "127.0.0.1")
        .variable("KUBERNETES_SERVICE_PORT", "443")
        .allow(Allowed.POD_WITHOUT_SEEDS_IS_WARNED);
  }

  @EnableScheduling
  static class Billing {
    @Autowired Journal journal;

    @Scheduled(cron = "0 0 0 30 2 *")
    @RunOnCoordinator
    public void bill() {
      journal.did("billing");
    }
  }

  @Import(Billing.class)
  static class CronJob {
    @Bean
    ApplicationRunner billOnce(Billing billing) {
      return _ -> billing.bill();
    }
  }

  @Test
  void aRunnerCallsAJobAndExits() throws IOException {
    Launch.of(CronJob.class).compare(End.EXIT);
  }

  static class Migration implements ApplicationRunner, ExitCodeGenerator {
    @Autowired ClusterEventPublisher publisher;
    @Autowired Journal journal;

    @ClusterEvent("migrated")
    record Migrated(int rows) {}

    @Override
    public void run(ApplicationArguments arguments) {
      journal.did("migration");
      publisher.publish(new Migrated(7));
    }

    @EventListener
    void migrated(Migrated event) {
      journal.heard(event);
    }

    @Override
    public int getExitCode() {
      return 3;
    }
  }

  @Test
  void aMigrationInAPodEndsWithItsMainMethod() throws IOException {
    inPod(Migration.class).set("memberlist.keep-alive=false").compare(End.RETURN);
  }

  @Test
  void aBuildInAPodExitsWithItsOwnCode() throws IOException {
    inPod(Migration.class).variable("CI", "true").compare(End.EXIT);
  }

  /** The manual's recipe, with a trigger that fires once. */
  static class ReportJob implements Job {
    private final MemberlistCoordinator coordinator;
    private final Journal journal;

    ReportJob(MemberlistCoordinator coordinator, Journal journal) {
      this.coordinator = coordinator;
      this.journal = journal;
    }

    @Override
    public void execute(JobExecutionContext context) {
      var scheduledFor = context.getScheduledFireTime().toInstant();
      coordinator.runOnce("report", scheduledFor, () -> journal.did("report"));
    }
  }

  static class Reports {
    @Bean
    JobDetail report() {
      return JobBuilder.newJob(ReportJob.class).storeDurably().build();
    }

    @Bean
    Trigger now(JobDetail report) {
      return TriggerBuilder.newTrigger().forJob(report).build();
    }

    /** Quartz would otherwise begin a moment before the node. */
    @EventListener
    void ready(ApplicationReadyEvent event) throws SchedulerException {
      event.getApplicationContext().getBean(Scheduler.class).start();
    }
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no SIGTERM")
  void quartzInASinglePodRunsUntilItGetsASignal() throws IOException {
    inPod(Reports.class, Library.QUARTZ)
        .set("spring.quartz.auto-startup=false")
        .compare(End.SIGNAL);
  }

  /** Its one run lasts until the stop has begun. */
  @EnableScheduling
  static class Worker {
    private final CountDownLatch stopping = new CountDownLatch(1);
    @Autowired Journal journal;

    @Scheduled(fixedDelay = 1, timeUnit = TimeUnit.DAYS)
    @RunOnCoordinator
    public void export() throws InterruptedException {
      journal.did("begin the export");
      stopping.await();
      journal.did("end the export");
    }

    @EventListener(ContextClosedEvent.class)
    public void stop() {
      stopping.countDown();
    }

    @PreDestroy
    public void close() {
      journal.did("close the files");
    }
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no SIGTERM")
  void aWorkerGetsASignalDuringItsJob() throws IOException {
    Launch.of(Worker.class).compare(End.SIGNAL);
  }

  /** In a failover, the database has its rows and refuses every change, as PostgreSQL does. */
  static class Failover {
    @Bean
    DataSource dataSource() {
      var h2 = new DriverManagerDataSource("jdbc:h2:mem:shop;DB_CLOSE_DELAY=-1");
      var schema = new ClassPathResource("io/memberlist/spring/autoconfigure/jdbc/schema.sql");
      new ResourceDatabasePopulator(schema).execute(h2);
      new JdbcTemplate(h2)
          .update("INSERT INTO memberlist_seeds VALUES ('', '127.0.0.1:1', 'gone', 0)");
      return (DataSource) readOnly(h2);
    }

    private static Object readOnly(Object jdbc) {
      var proxy = new ProxyFactory(jdbc);
      proxy.addAdvice(
          (MethodInterceptor)
              call -> {
                if (call.getMethod().getName().equals("executeUpdate")) {
                  throw new SQLException("cannot execute in a read-only transaction", "25006");
                }
                var result = call.proceed();
                return result instanceof Connection || result instanceof PreparedStatement
                    ? readOnly(result)
                    : result;
              });
      return proxy.getProxy();
    }

    @Bean
    ApplicationRunner serve(DataSource database, Journal journal) {
      return _ ->
          journal.did(new JdbcTemplate(database).queryForObject("SELECT 42", Integer.class));
    }
  }

  @Test
  void aStartWhileTheDatabaseWithTheSeedsIsReadOnly() throws IOException {
    Launch.of(Failover.class, Library.JDBC)
        .set("memberlist.join.jdbc.enabled=true", "memberlist.join.jdbc.initialize-schema=never")
        .allow(Allowed.READ_ONLY_SEED_TABLE_IS_WARNED)
        .compare(End.EXIT);
  }
}
