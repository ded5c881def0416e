package io.memberlist.spring.internal.overview;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.Problem;
import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.internal.node.events.MemberlistEventPublisher;
import io.memberlist.spring.internal.overview.InstanceReport.Owner;
import io.memberlist.spring.internal.overview.InstanceReport.Trouble;
import io.memberlist.spring.internal.status.CacheStatus;
import io.memberlist.spring.internal.status.FeatureStatus;
import io.memberlist.spring.internal.status.JobStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.info.BuildProperties;
import org.springframework.context.ConfigurableApplicationContext;

/** Collects the report of this instance from the beans that exist. */
final class LocalReport {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.overview");

  private static final int CLEARS_PER_CACHE = 5;

  private static final Comparator<JobStatus> TROUBLED_FIRST =
      Comparator.comparing((JobStatus job) -> job.origin() == JobStatus.Origin.REMOVED)
          .thenComparing(job -> job.waitingSince() == null && job.runningSince() == null)
          .thenComparing(job -> job.lastRun() == null || MergedJobs.succeeded(job.lastRun()))
          .thenComparing(job -> job.origin() == JobStatus.Origin.RUN_ONCE);

  private static final Comparator<CacheStatus> LATEST_CLEAR_FIRST =
      Comparator.comparing(
          cache -> cache.clears().isEmpty() ? Instant.MIN : cache.clears().getFirst().time(),
          Comparator.reverseOrder());

  private final Memberlist node;
  private final ConfigurableApplicationContext context;
  private final Supplier<Optional<ManagedOwnership>> ownership;
  private final FailedMembers failed;
  private final AtomicBoolean warnedOfSize = new AtomicBoolean();
  private final AtomicBoolean warnedOfFailure = new AtomicBoolean();

  LocalReport(
      Memberlist node,
      ConfigurableApplicationContext context,
      Supplier<Optional<ManagedOwnership>> ownership,
      FailedMembers failed) {
    this.node = node;
    this.context = context;
    this.ownership = ownership;
    this.failed = failed;
  }

  /**
   * Returns the encoded report, or an empty array if collecting or encoding it fails.
   *
   * @param key the key whose owner is wanted, or empty
   */
  byte[] bytes(String key) {
    try {
      var bytes = ReportCodec.encode(read(key));
      if (!warnedOfSize.get() && ReportCodec.isTruncated(bytes) && !warnedOfSize.getAndSet(true)) {
        log.warn(
            "This instance's report is larger than {} bytes, so the view of all instances lacks"
                + " some of its jobs or caches. Failed jobs and the latest clears come first",
            ReportCodec.MAX_BYTES);
      }
      return bytes;
    } catch (RuntimeException e) {
      if (!warnedOfFailure.getAndSet(true)) {
        log.warn("Could not write this instance's report for the view of all instances", e);
      }
      return new byte[0];
    }
  }

  private InstanceReport read(String key) {
    var features = FeatureStatus.ofAll(context.getBeanFactory());
    var build = context.getBeanProvider(BuildProperties.class).getIfUnique();
    var library = Memberlist.class.getPackage().getImplementationVersion();
    var owners = ownership.get();
    var settings = ComparedSettings.of(node.config(), context, owners, features);
    return new InstanceReport(
        build == null ? null : build.getVersion(),
        library == null ? "development" : library,
        features.stream().flatMap(each -> each.eventBacklog().stream()).findFirst().orElse(null),
        problems(),
        features.stream().flatMap(each -> each.jobs().stream()).sorted(TROUBLED_FIRST).toList(),
        features.stream()
            .flatMap(each -> each.sharedCaches().stream())
            .map(LocalReport::withLatestClears)
            .sorted(LATEST_CLEAR_FIRST)
            .toList(),
        settings.common(),
        settings.further(),
        owners.isEmpty() ? List.of() : owners(owners.get(), key),
        failed.update(),
        false);
  }

  private static CacheStatus withLatestClears(CacheStatus cache) {
    return new CacheStatus(cache.name(), cache.clears().stream().limit(CLEARS_PER_CACHE).toList());
  }

  private List<Trouble> problems() {
    var problems = new ArrayList<>(node.problems());
    context
        .getBeanProvider(MemberlistEventPublisher.class)
        .forEach(publisher -> problems.addAll(publisher.problems()));
    problems.addAll(FeatureStatus.problemsOfAll(context.getBeanFactory()));
    return Stream.concat(tooFewMembers(), problems.stream().map(LocalReport::trouble)).toList();
  }

  /**
   * Reports that the health is DOWN for lack of members. Its other reasons to be DOWN are problems
   * of the node, and each cause counts once.
   */
  private Stream<Trouble> tooFewMembers() {
    var properties = context.getBeanProvider(MemberlistProperties.class).getIfUnique();
    int wanted = properties == null ? 1 : properties.getHealth().getMinMembers();
    int members = node.numMembers();
    if (members >= wanted || node.status() != Memberlist.Status.RUNNING) {
      return Stream.empty();
    }
    var text = "Its health is DOWN, because it sees %s of the %s members that %s asks for";
    var since = node.allNodes().stream().map(Node::stateChange).max(Comparator.naturalOrder());
    return Stream.of(
        new Trouble(
            "INSTANCE_DOWN",
            text.formatted(members, wanted, "memberlist.health.min-members"),
            since.orElse(Instant.EPOCH)));
  }

  /**
   * Converts a problem for the report. Replaces a fatal error's text, which quotes a possibly
   * sensitive exception message.
   */
  private static Trouble trouble(Problem problem) {
    var text =
        problem.code() == Problem.Code.ENDED
            ? "The node stopped unexpectedly; the log says why"
            : problem.text();
    return new Trouble(problem.code().name(), text, problem.since());
  }

  private static List<Owner> owners(ManagedOwnership ownership, String key) {
    var owners = new ArrayList<Owner>();
    owners.add(new Owner(null, 0, ownership.ownerOf(key).map(Node::name).orElse(null)));
    for (var shards : ownership.allShards()) {
      int shard = shards.shardOf(key);
      owners.add(
          new Owner(shards.name(), shard, shards.ownerOf(shard).map(Node::name).orElse(null)));
    }
    return owners;
  }
}
