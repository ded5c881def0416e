package io.memberlist.spring.internal.overview;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.spring.event.NodeEvent;
import io.memberlist.spring.event.NodeJoinedEvent;
import io.memberlist.spring.event.NodeUpdatedEvent;
import io.memberlist.spring.internal.advice.Advice;
import io.memberlist.spring.internal.beans.OwnListener;
import io.memberlist.spring.internal.instances.ApplicationInstances;
import io.memberlist.spring.internal.instances.ServiceTags;
import io.memberlist.spring.internal.node.events.MemberlistEventPublisher;
import io.memberlist.spring.internal.node.tags.Identity;
import io.memberlist.spring.internal.status.JobStatus;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * The view of all instances of this application, for the endpoint and the live page. Its answers
 * are JSON objects in the form of maps. No method blocks to wait for other instances.
 */
public final class Overview
    implements ApplicationListener<NodeEvent>, OwnListener, AutoCloseable, AopInfrastructureBean {

  private static final int MAX_KEY_LENGTH = 1000;

  private final Memberlist node;
  private final ConfigurableApplicationContext context;
  private final Advice advice;
  private final Supplier<Optional<ManagedOwnership>> ownership;
  private final LocalReport local;
  private final HeldJobs heldJobs = new HeldJobs();
  private final FailedMembers failed;
  private final @Nullable ReportChannel channel;
  private final @Nullable Dismissals dismissals;
  private final AtomicBoolean advised = new AtomicBoolean();

  private final String nameAtStart;

  /**
   * True until a membership event names another member; always false if those events are disabled.
   * While it is true, {@code membersChanged} does not call the node. If a test has wrapped the node
   * in a Mockito spy, such a call from a background thread could corrupt the test's stubbing.
   */
  private volatile boolean knownToBeAlone;

  /** The latest query of all instances. Concurrent callers share its result. */
  private @Nullable CompletableFuture<Map<String, Reply>> current;

  /**
   * Opens the channel on which this instance answers.
   *
   * @param ownership empty unless this instance takes a share of the keys
   * @param unsharedCaches supplies the local caches whose evictions are not shared
   */
  public Overview(
      Memberlist node,
      ConfigurableApplicationContext context,
      Supplier<Optional<ManagedOwnership>> ownership,
      Supplier<List<String>> unsharedCaches) {
    this.node = node;
    nameAtStart = name();
    knownToBeAlone =
        context.getBeanNamesForType(MemberlistEventPublisher.class, true, false).length > 0;
    this.context = context;
    advice = new Advice(context, unsharedCaches);
    failed = new FailedMembers(node, this::isOtherInstance);
    failed.update();
    this.ownership = ownership;
    local = new LocalReport(node, context, ownership, failed);
    channel = openChannel();
    dismissals = channel == null ? null : new Dismissals(node);
  }

  private @Nullable ReportChannel openChannel() {
    try {
      return ReportChannel.open(node, new ThisInstance());
    } catch (UnsupportedOperationException | IllegalStateException _) {
      // A custom Memberlist may not support channels, or another application context may have
      // opened this channel already.
      return null;
    }
  }

  private final class ThisInstance implements ReportChannel.Local {

    @Override
    public byte[] answer(String key) {
      return local.bytes(key);
    }

    @Override
    public void membersChanged() {
      if (!knownToBeAlone) {
        failed.update();
      }
    }
  }

  /**
   * Asks all instances, and completes within two seconds.
   *
   * @throws RejectedExecutionException if too many queries are pending
   */
  public CompletableFuture<Map<String, Object>> instances() {
    return survey().thenApply(Supplier::get);
  }

  /**
   * Like {@link #instances}, for a reader who keeps the answers for a while. Each call of the
   * result merges them anew with the member list, so the two never contradict each other.
   */
  public synchronized CompletableFuture<Supplier<Map<String, Object>>> survey() {
    var notice = whyAlone();
    if (current == null || current.isDone() || node.status() == Memberlist.Status.STOPPED) {
      current = ask(notice == null, "");
    }
    return current.thenApply(replies -> () -> describe(merge(replies, notice == null), notice));
  }

  private MergedReports merge(Map<String, Reply> answered, boolean othersAsked) {
    var replies = new HashMap<>(answered);
    // The reply of an instance that has gone since is out of date, and so is its silence.
    replies.keySet().removeIf(instance -> !instance.equals(name()) && !isMember(instance));
    var reported =
        replies.entrySet().stream()
            .filter(each -> !each.getKey().equals(name()))
            .map(each -> each.getValue().report())
            .filter(Objects::nonNull)
            .flatMap(report -> report.failures().stream());
    var failures = failed.with(reported.toList());
    var remembered = othersAsked ? heldJobs.update(replies, failures) : List.<JobStatus>of();
    return new MergedReports(replies, failures, remembered);
  }

  private boolean isMember(String name) {
    return node.node(name).filter(member -> !member.state().deadOrLeft()).isPresent();
  }

  private Map<String, Object> describe(MergedReports merged, @Nullable String notice) {
    return Fields.of("application", application())
        .and("local", name())
        .and("notice", notice)
        .and("problems", merged.problems(name(), now(), Instant.now()))
        .and("instances", merged.instances())
        .and("replaced", merged.replaced())
        .and("missingElsewhere", merged.missingElsewhere(name()))
        .and("jobs", merged.jobs())
        .and("caches", merged.caches())
        .and("settings", merged.settings())
        .and("ownership", merged.usesOwnership())
        .and("advice", advice())
        .and("adviceUnseen", adviceUnseen())
        .toMap();
  }

  /**
   * Looks up the owner of a key and of its shards. An instance that does not use ownership asks the
   * others.
   *
   * @throws IllegalArgumentException if the key is empty or too long
   * @throws RejectedExecutionException if too many queries are pending
   */
  public CompletableFuture<Map<String, Object>> owner(String key) {
    if (key.isEmpty() || key.length() > MAX_KEY_LENGTH) {
      throw new IllegalArgumentException(
          "The key has %d characters, but must have 1 to %d."
              .formatted(key.length(), MAX_KEY_LENGTH));
    }
    boolean others = ownership.get().isEmpty() && whyAlone() == null;
    return ask(others, key)
        .thenApply(replies -> new MergedReports(replies, List.of(), List.of()).owners(key));
  }

  private CompletableFuture<Map<String, Reply>> ask(boolean askOthers, String key) {
    var others = askOthers ? otherInstances() : List.<String>of();
    var asked =
        channel == null || others.isEmpty()
            ? CompletableFuture.completedFuture(Map.<String, Reply>of())
            : channel.ask(others, key);
    var own = Reply.of(local.bytes(key));
    return asked.thenApply(replies -> {
      var all = new HashMap<>(replies);
      all.put(name(), own);
      return all;
    });
  }

  /** Returns why the other instances cannot be queried, or null if they can. */
  private @Nullable String whyAlone() {
    if (channel == null || node.status() == Memberlist.Status.STOPPED) {
      var reason = channel == null ? "has no channel for asking" : "is not running";
      return "Only this instance is shown, because its node " + reason + ".";
    }
    return null;
  }

  /** Returns the node's time, or the system time if the node is stopped or has no channel. */
  private Instant now() {
    var now = channel == null ? Instant.EPOCH : channel.now();
    return now.equals(Instant.EPOCH) ? Instant.now() : now;
  }

  /**
   * Tells the other instances to forget a member that has failed or left. Completes within two
   * seconds, with whether any of them knew it.
   *
   * @throws RejectedExecutionException if too many dismissals are pending
   */
  public CompletableFuture<Boolean> dismissElsewhere(String member) {
    failed.dismiss(member);
    return dismissals == null
        ? CompletableFuture.completedFuture(false)
        : dismissals.ask(otherInstances(), member);
  }

  /**
   * Returns advice on what the application still does per instance. Empty until a second instance
   * appears.
   */
  public List<Map<String, Object>> advice() {
    // Check the members here too, because membership events may be disabled.
    node.members().forEach(this::adviseIfSecondInstance);
    return advice.items().stream()
        .map(item ->
            Fields.of("id", item.id())
                .and("text", item.text())
                .and("remedy", item.remedy())
                .and("property", item.property())
                .and("names", item.names())
                .toMap())
        .toList();
  }

  /** Returns a note on what the advice cannot detect, or null while no advice is given. */
  public @Nullable String adviceUnseen() {
    return advice.unseen().orElse(null);
  }

  /** Records, for the advice, that the servlet container has created an HTTP session. */
  void servletSessionCreated() {
    advice.servletSessionCreated();
  }

  private List<String> otherInstances() {
    return node.members().stream().filter(this::isOtherInstance).map(Node::name).toList();
  }

  /** Returns the node's name. Not cached, because a join may rename a node whose name is taken. */
  private String name() {
    return node.config().name();
  }

  private String application() {
    return node.node(name())
        .map(self -> self.tags().get(ServiceTags.APP))
        .orElseGet(() -> Identity.ifIn(context).map(Identity::application).orElse(""));
  }

  private boolean isOtherInstance(Node member) {
    return !member.name().equals(name()) && ApplicationInstances.runs(application(), member);
  }

  @Override
  public void onApplicationEvent(NodeEvent event) {
    if (!knownToBeAlone) {
      if (event instanceof NodeJoinedEvent || event instanceof NodeUpdatedEvent) {
        adviseIfSecondInstance(event.getNode());
      }
    } else if (!event.getNode().name().equals(nameAtStart)) {
      knownToBeAlone = false;
      failed.update();
      node.members().forEach(this::adviseIfSecondInstance);
    }
  }

  private void adviseIfSecondInstance(Node member) {
    if (!advised.get() && isOtherInstance(member) && !advised.getAndSet(true)) {
      advice.secondInstanceAppeared();
    }
  }

  @Override
  public void close() {
    if (channel != null) {
      channel.close();
    }
    if (dismissals != null) {
      dismissals.close();
    }
  }
}
