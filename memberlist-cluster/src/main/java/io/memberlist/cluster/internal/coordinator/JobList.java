package io.memberlist.cluster.internal.coordinator;

import io.memberlist.cluster.Job;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Claim;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Describes the jobs that this instance has or has heard of. */
final class JobList {

  private record Claims(String instance, Map<String, Claim> jobs) {}

  private final Duties duties;
  private final JobRecords records;
  private volatile List<Claims> others = List.of();

  JobList(Duties duties, JobRecords records) {
    this.duties = duties;
    this.records = records;
  }

  /** Copies what the others have said, which other threads must not read from the peers. */
  void update(Candidates candidates) {
    others = candidates.all().stream().map(peer -> new Claims(peer.name(), peer.jobs())).toList();
  }

  /** Returns the jobs by name. May be called from any thread. */
  List<Job> all(@Nullable String coordinator) {
    var claims = others;
    var names = new TreeSet<>(records.names());
    claims.forEach(each -> names.addAll(each.jobs.keySet()));
    for (var duty : duties.all()) {
      var job = duty.line.job();
      if (job != null && !duty.isRemoved()) {
        names.add(job);
      }
    }
    return names.stream().map(job -> describe(job, claims, coordinator)).toList();
  }

  private Job describe(String job, List<Claims> claims, @Nullable String coordinator) {
    var own = duties.added(job);
    String schedule = own == null || own.isRemoved() ? null : own.line.schedule();
    for (var each : claims) {
      var claim = each.jobs.get(job);
      if (claim != null && claim.role() == Role.HOLDING) {
        return records.describe(job, claim.schedule(), each.instance);
      }
      schedule = schedule == null && claim != null ? claim.schedule() : schedule;
    }
    schedule = schedule != null ? schedule : records.scheduleOf(job);
    var instance = own != null ? own.named() : schedule == null ? coordinator : null;
    return records.describe(job, schedule, instance);
  }
}
