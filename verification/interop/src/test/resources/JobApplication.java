package example;

import io.memberlist.cluster.Ownership;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.cluster.RunOnCoordinator;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ClassUtils;

/** Prints the coordinator and the due times that it runs. It also runs on released jars. */
@EnableAutoConfiguration
@EnableScheduling
public class JobApplication {

  /** One of sixty jobs that are due once a minute, so that a late run still knows its due time. */
  public static class Job {
    private final int second;

    Job(int second) {
      this.second = second;
    }

    @Scheduled(cron = "#{T(example.JobApplication).lastSecond()} * * * * *")
    @RunOnCoordinator
    public void run() {
      long now = Math.round(System.currentTimeMillis() / 1000.0);
      System.out.println("ran " + (now - Math.floorMod(now - second, 60)));
    }
  }

  /** Prints its shards. Released jars have no ownership. */
  public static class Outbox {
    private final Ownership ownership;

    Outbox(Ownership ownership) {
      this.ownership = ownership;
    }

    @Scheduled(fixedDelay = 500)
    void report() {
      System.out.println("shards " + ownership.shards("outbox", 16).mine().size());
    }
  }

  /** The second of the job that was created last, which Spring schedules before it goes on. */
  private static int lastSecond = -1;

  private final MemberlistCoordinator coordinator;

  JobApplication(MemberlistCoordinator coordinator) {
    this.coordinator = coordinator;
  }

  public static void main(String[] arguments) {
    var application = new SpringApplication(JobApplication.class);
    application.addInitializers(
        context -> {
          if (ClassUtils.isPresent("io.memberlist.cluster.Ownership", null)) {
            ((GenericApplicationContext) context).registerBean(Outbox.class);
          }
          for (int i = 0; i < 60; i++) {
            ((GenericApplicationContext) context)
                .registerBean("job" + i, Job.class, () -> new Job(++lastSecond));
          }
        });
    application.run(arguments);
  }

  public static int lastSecond() {
    return lastSecond;
  }

  @Scheduled(fixedDelay = 500)
  void report() {
    System.out.println("coordinator " + coordinator.current().orElse("none"));
  }
}
