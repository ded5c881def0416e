package io.memberlist.cluster.internal.coordinator;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Claim;
import io.memberlist.cluster.internal.coordinator.JobView.AddedBy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Describes the jobs that this instance has or has heard of. */
final class JobList {

  private record Claims(String instance, long startId, Map<String, Claim> jobs) {}

  private final Memberlist node;
  private final Duties duties;
  private final JobRecords records;
  private final RunHistory history;
  private volatile List<Claims> others = List.of();

  /** The last claims of instances that have gone away, by name. Only the failed ones count. */
  private final Map<String, Claims> gone = new ConcurrentHashMap<>();

  JobList(Memberlist node, Duties duties, Shared shared) {
    this.node = node;
    this.duties = duties;
    this.records = shared.records();
    this.history = shared.history();
  }

  /** Begins anew, at a start of the node. The others have not gone away with it. */
  void reset() {
    others = List.of();
  }

  /** Copies what the others have said, which other threads must not read from the peers. */
  void update(Candidates candidates) {
    var current = new ArrayList<Claims>();
    for (var peer : candidates.all()) {
      if (peer.status != null) {
        current.add(new Claims(peer.name(), peer.status.startId(), peer.jobs()));
      }
    }
    for (int i = 0; i < others.size(); i++) {
      var before = others.get(i);
      // The order stays the same, so a search is needed only after a change of the members.
      boolean unmoved = i < current.size() && current.get(i).startId == before.startId;
      if (!unmoved && current.stream().noneMatch(each -> each.startId == before.startId)) {
        wentAway(before);
      }
    }
    others = current;
  }

  private void wentAway(Claims instance) {
    for (var run : history.all()) {
      if (!run.ended() && run.startId() == instance.startId) {
        records.lost(run.job(), instance.instance, run.due());
      }
    }
    gone.keySet().retainAll(failedNames());
    gone.put(instance.instance, instance);
  }

  private List<String> failedNames() {
    return node.missing().stream().map(Node::name).toList();
  }

  private List<Claims> failed() {
    return gone.isEmpty()
        ? List.of()
        : failedNames().stream()
            .flatMap(name -> Optional.ofNullable(gone.get(name)).stream())
            .toList();
  }

  /** Returns the jobs by name. May be called from any thread. */
  List<JobView> all(@Nullable String coordinator) {
    var claims = others;
    var failed = failed();
    var names = records.names();
    claims.forEach(each -> names.addAll(each.jobs.keySet()));
    failed.forEach(each -> names.addAll(each.jobs.keySet()));
    for (var duty : duties.all()) {
      var job = duty.line.job();
      if (job != null && !duty.isRemoved()) {
        names.add(job);
      }
    }
    return names.stream().map(job -> describe(job, claims, failed, coordinator)).toList();
  }

  /** Describes one name, known or not. May be called from any thread. */
  JobView one(String job, @Nullable String coordinator) {
    return describe(job, others, failed(), coordinator);
  }

  private JobView describe(
      String job, List<Claims> claims, List<Claims> failed, @Nullable String coordinator) {
    var own = duties.added(job);
    String schedule = own == null || own.isRemoved() ? null : own.line.schedule();
    for (var each : claims) {
      var claim = each.jobs.get(job);
      if (claim != null && claim.role() == Role.HOLDING) {
        return records.describe(job, claim.schedule(), each.instance, AddedBy.RUNNING_INSTANCE);
      }
      schedule = schedule == null && claim != null ? claim.schedule() : schedule;
    }
    var addedBy = schedule != null ? AddedBy.RUNNING_INSTANCE : AddedBy.NOBODY;
    for (var each : failed) {
      var claim = each.jobs.get(job);
      if (schedule == null && claim != null) {
        schedule = claim.schedule();
        addedBy = AddedBy.FAILED_INSTANCE;
      }
    }
    schedule = schedule != null ? schedule : records.scheduleOf(job);
    var instance = own != null ? own.named() : schedule == null ? coordinator : null;
    return records.describe(job, schedule, instance, addedBy);
  }
}
