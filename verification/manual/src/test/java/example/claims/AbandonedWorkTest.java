package example.claims;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.manual.Pages;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.test.AutoConfigureMemberlist;
import io.memberlist.spring.test.TestCluster;
import io.memberlist.spring.test.TestInstance;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.support.CronExpression;

/** Runs the clean-up in virtual time, where the test calls it in place of the scheduler. */
@Tag("long")
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.NONE)
@AutoConfigureMemberlist(peers = 0)
class AbandonedWorkTest {

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @Import({AbandonedWork.class, Table.class})
  static class Worker {}

  /** Each instance has its own, so that a second clean-up would show. */
  static class Table implements AbandonedWork.Claims {
    private final Set<String> holders = ConcurrentHashMap.newKeySet();
    private final List<String> released = new CopyOnWriteArrayList<>();

    @Override
    public Set<String> holders() {
      return holders;
    }

    @Override
    public void release(String member) {
      released.add(member);
    }
  }

  /** They are an application of their own, because the test's instance cannot be killed. */
  private static List<TestInstance> threeWorkers(TestCluster cluster) {
    String[] properties = {
      "spring.application.name=worker", "memberlist.coordinator.min-members=2"
    };
    var workers = Stream.generate(() -> cluster.startInstance(properties)).limit(3).toList();
    var names = workers.stream().map(TestInstance::name).toList();
    workers.forEach(worker -> worker.bean(Table.class).holders.addAll(names));
    cluster.awaitUntil(
        workers.get(0).bean(MemberlistCoordinator.class)::isCoordinator, ofSeconds(60));
    return workers;
  }

  private static List<String> releasedBy(List<TestInstance> workers, TestCluster cluster) {
    cluster.advance(ofSeconds(60));
    workers.forEach(worker -> worker.bean(AbandonedWork.class).release());
    cluster.advance(ofSeconds(10));
    return workers.stream().flatMap(worker -> worker.bean(Table.class).released.stream()).toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theClaimsOfAFormerCoordinatorAreReleasedOnce(boolean killed, TestCluster cluster) {
    var workers = threeWorkers(cluster);
    var coordinator = workers.get(0);

    if (killed) {
      coordinator.kill();
    } else {
      coordinator.stop();
    }

    assertThat(releasedBy(workers.subList(1, 3), cluster)).containsExactly(coordinator.name());
  }

  @Test
  void inASplitOnlyTheLargerSideReleasesTheClaimsOfTheOther(TestCluster cluster) {
    var workers = threeWorkers(cluster);
    var cutOff = workers.get(0).name();

    cluster.partition(cutOff);

    assertThat(releasedBy(workers, cluster)).containsExactly(cutOff);
  }

  @Test
  void theCleanUpIsDueEveryMinute() throws NoSuchMethodException {
    var schedule = AbandonedWork.class.getMethod("release").getAnnotation(Scheduled.class);
    var noon = LocalDateTime.parse("2026-03-01T12:00");

    assertThat(schedule).isNotNull();
    assertThat(CronExpression.parse(schedule.cron()).next(noon)).isEqualTo(noon.plusMinutes(1));
  }

  @Test
  void thePageShowsTheClassThatRuns() {
    var source = Pages.read(Path.of("src/test/java/example/claims/AbandonedWork.java"));

    assertThat(Pages.read("reference/spring-boot.md"))
        .contains(source.substring(source.indexOf("@Component")));
  }
}
