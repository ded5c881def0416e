package io.memberlist.spring.internal.jobs;

import static io.memberlist.spring.internal.jobs.Replicas.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Problem;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.internal.node.join.JoinBoard;
import io.memberlist.spring.internal.seeds.MemberlistJdbcAutoConfiguration;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** An instance still has the old key after a rotation, so its seed turns it away. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
@Tag("long")
class OtherKeyTest {

  private static final String NO_JOBS = "it does none of them";

  private final List<String> ran = new CopyOnWriteArrayList<>();

  @EnableScheduling
  static class Scheduling {}

  class Billing {
    @Scheduled(fixedDelayString = "24h")
    @RunOnCoordinator
    public void bill() {
      ran.add("billed");
    }
  }

  private static String key(int first) {
    var bytes = new byte[16];
    bytes[0] = (byte) first;
    return "memberlist.secret-key=" + Base64.getEncoder().encodeToString(bytes);
  }

  private ApplicationContextRunner outdated(ApplicationContext seed, String joinWait) {
    return outdated(joinWait).withPropertyValues(Replicas.seeds(seed));
  }

  private ApplicationContextRunner outdated(String joinWait) {
    return Replicas.named("outdated")
        .withBean(Scheduling.class)
        .withBean(Billing.class, Billing::new)
        .withPropertyValues(
            key(2),
            "memberlist.coordinator.join-wait=" + joinWait,
            "memberlist.join.retry.delay=100ms",
            "memberlist.join.retry.max-delay=100ms",
            "memberlist.join.retry.jitter=0");
  }

  private static List<String> problems(ApplicationContext context) {
    return context.getBean(JoinBoard.class).problems().stream().map(Problem::text).toList();
  }

  @Test
  void itDoesNoneOfItsJobsAndSaysSoUntilThatSeedIsGone(CapturedOutput output) {
    Replicas.named("seed")
        .withPropertyValues(key(1))
        .run(seed ->
            outdated(seed, "2s")
                .run(context -> {
                  var board = context.getBean(JoinBoard.class);
                  await(() -> board.status().attempts() > 30); // That outlasts the join-wait.

                  assertThat(ran).isEmpty();
                  assertThat(problems(context)).singleElement().asString().contains(NO_JOBS);
                  assertThat(output).contains(NO_JOBS);

                  seed.close();
                  await(() -> !ran.isEmpty());
                }));
  }

  @Test
  void norDoesItMakeItsWaitingCallsAsItStops() {
    Replicas.named("seed")
        .withPropertyValues(key(1))
        .run(seed ->
            outdated(seed, "1h")
                .run(context -> {
                  await(context.getBean(JoinBoard.class)::isKeptOutByKey);
                  context.getBean(Billing.class).bill();
                }));

    assertThat(ran).isEmpty();
  }

  @Test
  void aReplicaWhoseNameIsTakenStillRunsItsJobs() {
    Replicas.named("outdated")
        .withPropertyValues(key(2))
        .run(seed -> outdated(seed, "1s").run(context -> await(() -> !ran.isEmpty())));

    assertThat(ran).containsExactly("billed");
  }

  /** A row does not name its application, so its other key proves nothing. */
  @Test
  void soDoesAnApplicationThatSharesTheSeedTableWithAnother() {
    var database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    UnaryOperator<ApplicationContextRunner> sharing =
        instance ->
            instance
                .withConfiguration(AutoConfigurations.of(MemberlistJdbcAutoConfiguration.class))
                .withBean(DataSource.class, () -> database)
                .withPropertyValues("memberlist.join.jdbc.enabled=true");

    sharing
        .apply(Replicas.named("staging"))
        .withPropertyValues(key(1))
        .run(other -> {
          await(() -> other.getBean(JoinBoard.class).isSettled());
          sharing.apply(outdated("1s")).run(context -> await(() -> !ran.isEmpty()));
        });

    assertThat(ran).containsExactly("billed");
  }

  @Test
  void oneThatDoesNotWaitSaysThatItRunsThem() {
    Replicas.named("seed")
        .withPropertyValues(key(1))
        .run(seed ->
            outdated(seed, "0")
                .run(context -> {
                  await(() -> !ran.isEmpty() && !problems(context).isEmpty());

                  assertThat(problems(context)).singleElement().asString().contains("run them all");
                }));
  }
}
