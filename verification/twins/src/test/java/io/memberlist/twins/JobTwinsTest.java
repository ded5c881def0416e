package io.memberlist.twins;

import io.memberlist.cluster.Ownership;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.twins.runner.Allowed;
import io.memberlist.twins.runner.Database;
import io.memberlist.twins.runner.HourlyScheduler;
import io.memberlist.twins.runner.Journal;
import io.memberlist.twins.runner.Phase;
import io.memberlist.twins.runner.Program;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Programs with scheduled work. */
@Tag("long")
class JobTwinsTest {

  /** Bills the orders that have come in since its last run. */
  @EnableScheduling
  static class Ledger {
    @Autowired Database database;
    @Autowired Journal journal;
    @Autowired HourlyScheduler scheduler;

    public void order(int number) {
      database.put("last order", number);
    }

    void bill(String tenant) {
      journal.did("bill " + tenant + " up to order " + database.get("last order"));
    }

    public void runOutOfMemory() {
      scheduler.loseTasks(new OutOfMemoryError("Java heap space"));
    }
  }

  static class Billing extends Ledger {
    @Scheduled(cron = "@hourly")
    @RunOnCoordinator
    public void bill() {
      bill("all");
    }
  }

  @Test
  void anHourlyJob() {
    Program.of(Billing.class).act(Ledger::order).compare();
  }

  @Test
  void aJobWhoseTriggerDiesOnOneInstance() {
    Program.of(Billing.class)
        .act(Ledger::order)
        .suffer(Phase.CALM, Ledger::runOutOfMemory)
        .allow(Allowed.DEAD_TASK_MOVES)
        .compare();
  }

  @Test
  void aJobBesideAnInstanceWithAnOldKey() {
    Program.of(Billing.class)
        .act(Ledger::order)
        .stray("memberlist.secret-key=b2xkIGtleSBvZiAxNiBieQ==", "memberlist.join.fail-fast=false")
        .compare();
  }

  static class FailingBilling extends Ledger {
    @Scheduled(cron = "@hourly")
    @RunOnCoordinator
    public void bill() {
      bill("all");
      throw new IllegalStateException("the printer is out of paper");
    }
  }

  @Test
  void aJobThatThrows() {
    Program.of(FailingBilling.class).act(Ledger::order).compare();
  }

  static class BillingInCode extends Ledger {
    @Autowired MemberlistCoordinator coordinator;

    @Scheduled(cron = "@hourly")
    void bill() {
      coordinator.runOnce("billing", scheduler.getClock().instant(), () -> bill("all"));
    }
  }

  @Test
  void aJobThatCallsRunOnce() {
    Program.of(BillingInCode.class).act(Ledger::order).compare();
  }

  static class BillingOfTenants extends Ledger {
    @Autowired Ownership ownership;

    @Scheduled(cron = "@hourly")
    void bill() {
      Stream.of("acme", "globex", "initech").filter(ownership::isMine).toList().forEach(this::bill);
    }
  }

  @Test
  void workersThatDivideTheirTenants() {
    Program.of(BillingOfTenants.class).act(Ledger::order).compare();
  }

  static class Reindexing extends Ledger {
    @Scheduled(cron = "0 0 0 30 2 *")
    @RunOnCoordinator
    public void reindex() {
      journal.did("index order " + database.get("last order"));
    }
  }

  @Test
  void aJobThatAButtonCalls() {
    Program.of(Reindexing.class)
        .act((job, round) -> {
          job.order(round);
          job.reindex();
        })
        .compare();
  }
}
