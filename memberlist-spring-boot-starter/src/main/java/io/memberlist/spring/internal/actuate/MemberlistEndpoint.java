package io.memberlist.spring.internal.actuate;

import io.memberlist.Memberlist;
import io.memberlist.NodeState;
import io.memberlist.internal.node.WrappedNodes;
import io.memberlist.spring.internal.actuate.OperationDescriptors.Events;
import io.memberlist.spring.internal.actuate.OperationDescriptors.Members;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;

/**
 * Actuator endpoint for inspecting the cluster and managing the local node. {@link
 * MemberlistEndpointWebExtension} exposes it over HTTP, {@link MemberlistEndpointJmxExtension} over
 * JMX.
 *
 * <p>Read operations use a snapshot and never block, except those that ask other instances, which
 * normally take at most two seconds.
 */
@Endpoint(id = "memberlist", defaultAccess = Access.READ_ONLY)
public class MemberlistEndpoint {

  private final Memberlist memberlist;
  private final Supplier<MemberlistDescriptor> cluster;
  private final ConfigReport config;
  private final KeyOperations keys;
  private final ClusterKeyOperations clusterKeys;
  private final NodeOperations node;
  private final RecentEvents events;
  private final OverviewOperations overview;
  private final JobOperations jobs;

  MemberlistEndpoint(
      Memberlist memberlist,
      Supplier<MemberlistDescriptor> cluster,
      ConfigReport config,
      NodeOperations node,
      KeyOperations keys,
      ClusterKeyOperations clusterKeys,
      RecentEvents events,
      OverviewOperations overview,
      JobOperations jobs) {
    this.memberlist = memberlist;
    this.cluster = cluster;
    this.config = config;
    this.node = node;
    this.keys = keys;
    this.clusterKeys = clusterKeys;
    this.events = events;
    this.overview = overview;
    this.jobs = jobs;
  }

  /** Returns an overview of the node and the cluster. */
  @ReadOperation
  public MemberlistDescriptor memberlist() {
    return cluster.get();
  }

  /**
   * Returns the {@code members}, {@code keys}, {@code config}, {@code events}, {@code prometheus},
   * {@code instances} or {@code advice} section.
   *
   * @param state states of the members to show, separated by commas; null for all
   */
  public Object section(String section, @Nullable String state) {
    return switch (section) {
      case "members" -> new Members(MemberDescriptor.all(memberlist, states(state)));
      case "keys" -> keys.keys();
      case "config" -> config.describe();
      case "events" -> new Events(events.recent());
      case "prometheus" -> PrometheusTargets.of(memberlist, WrappedNodes.now(memberlist));
      case "instances" -> overview.instances();
      case "advice" -> overview.advice();
      default -> throw unknown(section);
    };
  }

  /** Returns the named member. The section must be {@code members}. */
  public MemberDescriptor entry(String section, String... name) {
    if (!section.equals("members")) {
      throw unknown(section);
    }
    var wanted = join(name);
    return memberlist
        .node(wanted)
        .map(member -> MemberDescriptor.detailed(member, memberlist))
        .orElseThrow(() -> EndpointException.notFound("There is no member '" + wanted + "'."));
  }

  /** Returns the instance that owns a key, and the owner of each shard that the key falls in. */
  public Map<String, Object> owner(String... key) {
    return overview.owner(join(key));
  }

  /**
   * Performs {@code join}, {@code leave}, {@code start}, {@code sync}, {@code keys} (adds a key) or
   * {@code cluster-keys} (makes a key the primary one of all members).
   *
   * @param seeds for join, separated by commas; null for the configured ones
   * @param timeout for join and leave; null for 10 s
   * @param key for keys and cluster-keys, in base64
   * @param primary for keys, whether to make it the primary key
   */
  public @Nullable Object operate(
      String operation,
      @Nullable String seeds,
      @Nullable Duration timeout,
      @Nullable String key,
      @Nullable Boolean primary) {
    return switch (operation) {
      case "join" -> node.join(seeds, timeout);
      case "leave" -> node.leave(timeout);
      case "start" -> node.start();
      case "keys" -> keys.add(key, Boolean.TRUE.equals(primary));
      case "cluster-keys" -> clusterKeys.rotate(key, primary);
      case "sync" -> {
        node.sync();
        yield null;
      }
      default -> throw unknown(operation);
    };
  }

  /** Runs a job now and waits for it to end, up to the timeout (10 s if null). */
  Object runJob(String[] name, @Nullable Duration timeout) {
    return jobs.run(join(name), timeout);
  }

  /**
   * Sets a tag by name ({@code tags}), makes a key primary by fingerprint ({@code keys}), or runs a
   * job by name ({@code jobs}).
   */
  public Object change(String section, String[] name, @Nullable String value) {
    return switch (section) {
      case "tags" -> node.setTag(join(name), value, NodeOperations.DEFAULT_TIMEOUT);
      case "keys" -> keys.use(join(name));
      case "jobs" -> runJob(name, null);
      default -> throw unknown(section);
    };
  }

  /**
   * Removes an entry from {@code tags} or {@code members} by name, or from {@code keys} or {@code
   * cluster-keys} by fingerprint.
   *
   * @return the result of the change for {@code cluster-keys}; otherwise null
   */
  public @Nullable Object remove(String section, String... name) {
    switch (section) {
      case "tags" -> node.removeTag(join(name));
      case "keys" -> keys.remove(join(name));
      case "cluster-keys" -> {
        return clusterKeys.remove(join(name));
      }
      case "members" -> dismiss(join(name));
      default -> throw unknown(section);
    }
    return null;
  }

  /** Dismisses a departed member on all instances of this application. */
  private void dismiss(String member) {
    boolean knownHere = node.forget(member);
    boolean knownElsewhere = overview.dismissElsewhere(member);
    if (!knownHere && !knownElsewhere && !clusterKeys.isMissed(member)) {
      throw EndpointException.notFound("There is no member '" + member + "'.");
    }
    clusterKeys.dismiss(member);
  }

  private static Set<NodeState> states(@Nullable String text) {
    return text == null || text.isBlank()
        ? EnumSet.allOf(NodeState.class)
        : Arrays.stream(text.split(",")).map(MemberlistEndpoint::state).collect(Collectors.toSet());
  }

  private static NodeState state(String text) {
    var name = text.strip();
    var all = List.of(NodeState.values());
    return all.stream()
        .filter(state -> state.name().equalsIgnoreCase(name))
        .findFirst()
        .orElseThrow(() ->
            EndpointException.badRequest(
                "'%s' is not a valid state; expected one of: %s."
                    .formatted(
                        name,
                        all.stream()
                            .map(state -> state.name().toLowerCase(Locale.ROOT))
                            .collect(Collectors.joining(", "))),
                "state"));
  }

  /** Joins path segments, because a name may contain slashes. */
  private static String join(String... segments) {
    return String.join("/", segments);
  }

  private static EndpointException unknown(String what) {
    return EndpointException.notFound("There is no '" + what + "' here.");
  }
}
