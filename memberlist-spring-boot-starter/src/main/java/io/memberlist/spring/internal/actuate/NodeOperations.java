package io.memberlist.spring.internal.actuate;

import io.memberlist.Memberlist;
import io.memberlist.MemberlistException;
import io.memberlist.NoSeedReachableException;
import io.memberlist.Node;
import io.memberlist.NodeMetadataException;
import io.memberlist.NodeState;
import io.memberlist.OperationTimeoutException;
import io.memberlist.ProtocolMismatchException;
import io.memberlist.SeedFailure;
import io.memberlist.Tags;
import io.memberlist.spring.autoconfigure.MemberlistLifecycle;
import io.memberlist.spring.autoconfigure.NodeTags;
import io.memberlist.spring.internal.actuate.OperationDescriptors.Joined;
import io.memberlist.spring.internal.actuate.OperationDescriptors.Left;
import io.memberlist.spring.internal.actuate.OperationDescriptors.OwnTags;
import io.memberlist.spring.internal.actuate.OperationDescriptors.Status;
import io.memberlist.spring.internal.node.delegates.TagsDelegate;
import io.memberlist.spring.internal.node.lifecycle.MemberlistShutdownLifecycle;
import io.memberlist.spring.internal.node.tags.AnnouncedTags;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;

/** The endpoint's operations on the node and its tags. Timeouts are capped at 60 s. */
final class NodeOperations {

  static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration MAX_TIMEOUT = Duration.ofSeconds(60);
  private static final String NOT_AN_ADDRESS = "not an address";
  private static final String OWN_DELEGATE =
      "This node's metadata comes from the application's own delegate, not from tags.";
  private static final String NOT_ANNOUNCED =
      "This node's tags have changes that are not announced yet. The application must call"
          + " Memberlist.updateNode after NodeTags.put or remove.";

  private final Memberlist memberlist;
  private final Supplier<List<String>> configuredSeeds;
  private final ObjectProvider<MemberlistLifecycle> lifecycle;
  private final ObjectProvider<MemberlistShutdownLifecycle> shutdown;
  private final @Nullable AnnouncedTags tags;

  /**
   * Creates the operations, which start and stop the node through the lifecycle beans, or directly
   * if there are none.
   *
   * @param tags null unless there is a unique {@link AnnouncedTags} bean
   */
  NodeOperations(
      Memberlist memberlist,
      Supplier<List<String>> configuredSeeds,
      ObjectProvider<MemberlistLifecycle> lifecycle,
      ObjectProvider<MemberlistShutdownLifecycle> shutdown,
      @Nullable AnnouncedTags tags) {
    this.memberlist = memberlist;
    this.configuredSeeds = configuredSeeds;
    this.lifecycle = lifecycle;
    this.shutdown = shutdown;
    this.tags = tags;
  }

  /** Joins the comma-separated seeds, or the configured ones if none are given. */
  Joined join(@Nullable String text, @Nullable Duration timeout) {
    requireStarted();
    var seeds = text == null || text.isBlank() ? configuredSeeds.get() : split(text);
    if (seeds.isEmpty()) {
      throw EndpointException.badRequest("No seeds were given, and none are configured.", "seeds");
    }
    try {
      var result = memberlist.join(seeds, effectiveTimeout(timeout));
      if (result.nameTaken().isPresent()) {
        throw joinFailed(result.failures(), result.nameTaken().get());
      }
      rejectInvalidAddress(result.failures());
      return new Joined(result.others(), null);
    } catch (NoSeedReachableException e) {
      throw joinFailed(e.failures(), e);
    } catch (ProtocolMismatchException e) {
      var reason = "incompatible protocol version";
      throw joinFailed(
          seeds.stream().map(seed -> new SeedFailure(seed, null, reason, e)).toList(), e);
    }
  }

  private static void rejectInvalidAddress(List<SeedFailure> failures) {
    for (var failure : failures) {
      if (failure.reason().startsWith(NOT_AN_ADDRESS)) {
        throw EndpointException.badRequest(failure.seed() + ": " + failure.reason(), "seeds");
      }
    }
  }

  private static EndpointException joinFailed(List<SeedFailure> failures, MemberlistException e) {
    rejectInvalidAddress(failures);
    var reasons = new LinkedHashMap<String, String>();
    failures.forEach(failure -> reasons.put(failure.seed(), failure.reason()));
    return new EndpointException(
        EndpointException.BAD_GATEWAY, new Joined(0, reasons), String.valueOf(e.getMessage()));
  }

  private static List<String> split(String text) {
    return Arrays.stream(text.split(","))
        .map(String::strip)
        .filter(seed -> !seed.isEmpty())
        .toList();
  }

  /** Leaves the cluster while the application keeps running. */
  Left leave(@Nullable Duration timeout) {
    requireStarted();
    var limit = effectiveTimeout(timeout);
    lifecycle.ifUnique(MemberlistLifecycle::cancelJoin);
    try {
      memberlist.leave(limit);
    } catch (OperationTimeoutException _) {
      // the node has left, even if the news has not spread yet
    }
    return new Left(true);
  }

  Status start() {
    if (memberlist.status() == Memberlist.Status.RUNNING) {
      throw EndpointException.conflict("The node is already running.");
    }
    if (memberlist.status() != Memberlist.Status.STOPPED) {
      shutdown.ifUnique(MemberlistShutdownLifecycle::stop);
      memberlist.shutdown();
    }
    lifecycle.ifUnique(MemberlistLifecycle::startInBackground);
    if (memberlist.status() == Memberlist.Status.STOPPED) {
      memberlist.start();
    }
    return new Status(memberlist.status().name());
  }

  void sync() {
    requireRunning();
    if (memberlist.members().stream().noneMatch(this::isLivePeer)) {
      throw EndpointException.conflict("There is no other member to exchange state with.");
    }
    try {
      memberlist.sync();
    } catch (MemberlistException e) {
      throw EndpointException.of(
          EndpointException.BAD_GATEWAY, String.valueOf(e.getMessage()), null);
    }
  }

  private boolean isLivePeer(Node node) {
    return node.state() == NodeState.ALIVE && !node.name().equals(memberlist.config().name());
  }

  /** Forgets a departed member, and returns whether it was known. */
  boolean forget(String name) {
    requireStarted();
    try {
      return memberlist.forget(name);
    } catch (IllegalStateException _) {
      requireStarted();
      throw EndpointException.conflict("Member '" + name + "' is alive or suspect.");
    }
  }

  /** Sets the tag and waits up to the limit for the change to spread. */
  synchronized OwnTags setTag(String name, @Nullable String value, Duration limit) {
    var announced = announcedTags();
    if (value == null) {
      throw EndpointException.badRequest("A tag needs a value.", "value");
    }
    rejectReserved(name, EndpointException.BAD_REQUEST);
    announce(announced, name, announced.put(name, value), limit);
    return new OwnTags(new TreeMap<>(announced.application()));
  }

  synchronized void removeTag(String name) {
    var announced = announcedTags();
    rejectReserved(name, EndpointException.CONFLICT);
    var before = announced.remove(name);
    if (before == null) {
      throw EndpointException.notFound("This node has no tag '" + name + "'.");
    }
    announce(announced, name, before, DEFAULT_TIMEOUT);
  }

  private static void rejectReserved(String name, int status) {
    if (name.startsWith(NodeTags.RESERVED)) {
      throw EndpointException.of(status, "Tag '" + name + "' is reserved.", "name");
    }
  }

  private void announce(
      AnnouncedTags announced, String name, @Nullable String before, Duration limit) {
    try {
      memberlist.updateNode(limit);
    } catch (OperationTimeoutException e) {
      throw EndpointException.of(
          EndpointException.GATEWAY_TIMEOUT, String.valueOf(e.getMessage()), null);
    } catch (RuntimeException e) {
      if (before == null) {
        announced.remove(name);
      } else {
        announced.put(name, before);
      }
      throw e instanceof NodeMetadataException
          ? EndpointException.badRequest(String.valueOf(e.getMessage()), "value")
          : e;
    }
  }

  /** Returns the tags, or throws if they are not what the node announces. */
  private AnnouncedTags announcedTags() {
    requireRunning();
    if (tags == null || tags.replacedByDelegate()) {
      throw EndpointException.conflict(OWN_DELEGATE);
    }
    if (!Arrays.equals(Tags.encode(tags.all()), memberlist.localNode().meta())) {
      throw EndpointException.conflict(
          memberlist.config().delegate() instanceof TagsDelegate ? NOT_ANNOUNCED : OWN_DELEGATE);
    }
    return tags;
  }

  /** Throws if the node has stopped or left. */
  private void requireRunning() {
    if (memberlist.status() != Memberlist.Status.RUNNING) {
      throw EndpointException.status(memberlist.status());
    }
  }

  private void requireStarted() {
    if (memberlist.status() == Memberlist.Status.STOPPED) {
      throw EndpointException.status(Memberlist.Status.STOPPED);
    }
  }

  private static Duration effectiveTimeout(@Nullable Duration requested) {
    if (requested == null) {
      return DEFAULT_TIMEOUT;
    }
    if (!requested.isPositive()) {
      throw EndpointException.badRequest("The time limit must be greater than 0.", "timeout");
    }
    return requested.compareTo(MAX_TIMEOUT) > 0 ? MAX_TIMEOUT : requested;
  }
}
