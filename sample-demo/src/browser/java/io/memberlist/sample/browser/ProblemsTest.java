package io.memberlist.sample.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.sample.browser.OperatorTest.Planted;
import io.memberlist.sample.browser.OperatorTest.Shop;
import io.memberlist.spring.internal.status.EventBacklog;
import io.memberlist.spring.internal.status.JobStatus;
import io.memberlist.spring.internal.status.JobStatus.Origin;
import io.memberlist.spring.internal.status.JobStatus.Run;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.WebElement;
import org.springframework.context.ConfigurableApplicationContext;

/** What is a problem and what no longer is, on the page and at the endpoint. */
@ExtendWith(SharedBrowser.class)
class ProblemsTest {

  private static final String A = "tickets-7d9f8c6b5-x2kqp";
  private static final String B = "tickets-7d9f8c6b5-m4zrt";
  private static final String C = "tickets-5b6c7d8f9-a8wnc";
  private static final String D = "tickets-5b6c7d8f9-p7hvs";

  private static final Pattern CODE = Pattern.compile("\"code\":\"(\\w+)\",\"instance\"");

  private static final String BELOW_THE_SCREEN =
      """
      return [...document.querySelectorAll('#verdict, #members, #jobs tbody tr:nth-child(-n + 3), .stage')]
        .filter((e) => e.getBoundingClientRect().bottom + scrollY > innerHeight)
        .map((e) => e.id || e.textContent);\
      """;

  @RegisterExtension final Applications applications = new Applications();

  private Browser browser;
  private ConfigurableApplicationContext first;

  private ConfigurableApplicationContext tickets(String name, String... further) {
    var arguments = new ArrayList<>(List.of(further));
    arguments.addAll(
        List.of(
            "--memberlist.name=" + name,
            "--spring.application.name=tickets",
            "--server.address=127.0.0.1",
            "--sample.demo-nodes=0",
            "--memberlist.cluster-events.enabled=false",
            "--memberlist.trusted-network=true"));
    return applications.run(Shop.class, arguments.toArray(String[]::new));
  }

  private void open(Browser shared, String... further) {
    browser = shared;
    first = tickets(A, further);
    browser.screen(1440, 900, Browser.STILL);
    browser.go(Applications.url(first));
  }

  private ConfigurableApplicationContext join(String name) {
    return tickets(
        name,
        "--memberlist.join.seeds=" + Applications.seed(first),
        "--spring.main.web-application-type=none");
  }

  /** Waits for the headline, and compares the endpoint's problems. */
  private void expect(String headline, String... codes) {
    browser.awaitVerdict(headline);
    var url = URI.create(Applications.url(first) + "actuator/memberlist/instances");
    try (var in = url.toURL().openStream()) {
      var answer = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      assertThat(CODE.matcher(answer).results().map(code -> code.group(1))).containsExactly(codes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    assertThat(browser.all("#verdict.tone-alive")).hasSize(codes.length == 0 ? 1 : 0);
  }

  private void awaitJob(String name, String part) {
    browser.await(() -> job(name).contains(part));
  }

  private String job(String name) {
    return browser.all("#jobs tbody tr").stream()
        .map(WebElement::getText)
        .filter(row -> row.startsWith(name))
        .findFirst()
        .orElse("");
  }

  private static Instant ago(Duration time) {
    return Instant.now().minus(time);
  }

  private static Run run(int hoursAgo, String exception, boolean lost) {
    return new Run(B, ago(Duration.ofHours(hoursAgo)), Duration.ofMillis(4200), exception, lost);
  }

  private static JobStatus digest(Run last, Run failure, Origin origin) {
    boolean scheduled = origin == Origin.RUNNING_INSTANCE;
    return new JobStatus(
        "nightly-digest",
        scheduled ? "fixed rate 24h" : null,
        scheduled ? B : null,
        last,
        failure,
        origin,
        null,
        scheduled ? ago(Duration.ofHours(-17)) : null,
        null,
        null);
  }

  private static JobStatus active(String name, Instant running, Instant waiting, String behind) {
    return new JobStatus(
        name,
        "fixed delay 1h",
        B,
        run(running == null ? 1 : 4, null, false),
        null,
        Origin.RUNNING_INSTANCE,
        running,
        running == null && waiting == null ? ago(Duration.ofMinutes(-1)) : null,
        waiting,
        behind);
  }

  @Test
  void aJobIsAProblemOnlyWhileItHasFailedWasLostOrIsLate(Browser shared) {
    open(shared);
    var planted = join(B).getBean(Planted.class);
    var failed = run(25, "java.sql.SQLException", false);

    planted.jobs = List.of(digest(failed, failed, Origin.RUNNING_INSTANCE));
    expect("1 problem: 1 job failed", "JOB_FAILED");
    assertThat(job("nightly-digest")).contains("Failed", "SQLException", "(in 17 h)");

    planted.jobs = List.of(digest(run(1, null, false), failed, Origin.RUNNING_INSTANCE));
    expect("all healthy");
    assertThat(job("nightly-digest")).contains("Succeeded", "SQLException", "(25 h ago)");

    var lost = run(7, null, true);
    planted.jobs = List.of(digest(lost, lost, Origin.FAILED_INSTANCE));
    expect("1 problem: 1 run lost", "JOB_LOST");
    assertThat(job("nightly-digest")).contains("Lost", "lost in a crash");

    planted.jobs = List.of(digest(failed, failed, Origin.REMOVED));
    expect("all healthy");
    assertThat(job("nightly-digest")).contains("Removed");

    planted.jobs = List.of(digest(run(23, "Broken", false), null, Origin.RUN_ONCE));
    expect("1 problem: 1 job failed", "JOB_FAILED");
    planted.jobs = List.of(digest(failed, failed, Origin.RUN_ONCE));
    expect("all healthy");

    var hanging = active("billing", ago(Duration.ofHours(3)), null, null);
    planted.jobs = List.of(hanging, active("mail", null, ago(Duration.ZERO), "billing"));
    awaitJob("mail", "Waiting");
    expect("all healthy");
    assertThat(job("billing")).contains("Running", "running since", "(3 h ago)");

    var due = ago(Duration.ofSeconds(30));
    planted.jobs =
        List.of(hanging, active("mail", null, due, "billing"), active("sms", null, due, "billing"));
    expect("1 problem: 2 jobs late", "JOB_LATE");
    assertThat(job("mail")).contains("Late", "billing holds the scheduler");
    browser.assertQuiet();
  }

  @Test
  void aFailedInstanceIsAProblemUntilItReturnsOrIsReplacedOrDismissed(Browser shared) {
    open(shared);
    var second = join(B).getBean(Memberlist.class);
    var third = join(C).getBean(Memberlist.class);
    expect("3 members, all healthy");

    second.shutdown();
    expect("2 of 3 here. " + B + " missing", "INSTANCE_FAILED");
    browser.await(() -> browser.row(B).contains("failed and has not been replaced"));
    second.start();
    second.join(List.of(Applications.seed(first)));
    expect("3 members, all healthy");

    second.shutdown();
    browser.awaitVerdict("2 of 3 here");
    third.shutdown();
    expect("1 of 3 here", "INSTANCE_FAILED", "INSTANCE_FAILED");
    join(D);
    expect("2 of 3 here. " + C + " missing", "INSTANCE_FAILED");
    assertThat(browser.content("#replaced")).contains(B + " failed at", D + " has joined since");

    first.getBean(Memberlist.class).forget(C);
    expect("2 members, all healthy");
    assertThat(browser.all(".node")).hasSize(2);
    assertThat(browser.driver().getTitle()).isEqualTo("2 members – tickets");
    assertThat(browser.content("#incident")).doesNotContain(": missing");
    browser.assertQuiet();
  }

  @Test
  void aFailedInstanceThatIsForgottenIsNoProblem(Browser shared) {
    open(shared, "--memberlist.rejoin.interval=1s", "--memberlist.rejoin.forget-after=2s");
    join(B);
    var third = join(C).getBean(Memberlist.class);
    expect("3 members, all healthy");

    third.shutdown();

    browser.await(() -> browser.text("#story").contains(C + " is no longer expected"));
    browser.await(() -> browser.all(".node").size() == 2);
    expect("2 members, all healthy");
  }

  @Test
  void theFirstScreenHasTheInstancesTheirProblemsAndTheJobs(Browser shared) throws IOException {
    open(shared);
    var second = join(B).getBean(Planted.class);
    var third = join(C);
    var fine = active("send-reminders", null, null, null);
    second.jobs = List.of(digest(run(7, null, false), null, Origin.RUNNING_INSTANCE), fine);
    awaitJob("nightly-digest", "Succeeded");
    expect("3 members, all healthy");
    OperatorTest.saveLayouts(browser, "healthy");

    var failed = run(7, "java.lang.IllegalStateException", false);
    second.jobs =
        List.of(
            digest(failed, failed, Origin.RUNNING_INSTANCE),
            active("billing", ago(Duration.ofMinutes(40)), null, null),
            active("send-reminders", null, ago(Duration.ofMinutes(9)), "billing"));
    third.getBean(Planted.class).backlog =
        Optional.of(new EventBacklog(499, Duration.ofSeconds(22)));
    expect(
        "3 problems: 1 job failed, 1 job late, 1 instance behind",
        "JOB_FAILED",
        "JOB_LATE",
        "FALLING_BEHIND");

    browser.screen(1440, 900, Browser.STILL);
    assertThat(browser.script(BELOW_THE_SCREEN)).isEqualTo(List.of());
    assertThat(browser.all("tr:not(.problems) > td:first-child"))
        .map(cell -> cell.getText().split(" ")[0])
        .containsOnlyOnce(A, B, C);
    assertThat(browser.row(B)).contains("Has problems", "nightly-digest", "send-reminders");
    assertThat(browser.row(C)).contains("Behind", "499 events behind");
    assertThat(browser.all(".node.problem").stream().map(WebElement::getText))
        .containsExactlyInAnyOrder(B + "job failed", C + "behind");
    assertThat(browser.content("main")).doesNotContainIgnoringCase("no failures");
    OperatorTest.checkLayouts(browser, "problems");
    if (Boolean.getBoolean("screenshots")) {
      for (var scheme : List.of("light", "dark")) {
        Files.copy(
            Path.of("target", "problems-" + scheme + "-1440.png"),
            Path.of("..", "docs", "images", "page-problems-" + scheme + ".png"),
            StandardCopyOption.REPLACE_EXISTING);
      }
    }

    third.getBean(Memberlist.class).shutdown();
    expect("2 of 3 here", "INSTANCE_FAILED", "JOB_FAILED", "JOB_LATE");
    browser.await(() -> browser.text("#verdict").contains("3 problems: 1 instance failed, 1 job"));
    OperatorTest.saveLayouts(browser, "failed");
    browser.assertQuiet();
  }
}
