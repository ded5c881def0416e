package io.memberlist;

import io.memberlist.internal.text.SettingText;
import io.memberlist.metrics.MetricsListener;
import io.memberlist.transport.TransportFactory;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Declares one builder method per setting, and {@link Config.Builder} adds the rest. Values are
 * validated only in {@code build()}.
 *
 * @param <B> the builder
 */
public abstract class ConfigSettings<B extends ConfigSettings<B>> {

  // Transient, so that a JSON mapper that reads fields does not reach the encryption keys.
  final transient Object[] values;

  ConfigSettings(Object[] values) {
    this.values = values;
  }

  abstract B self();

  private <T> B set(Setting<T> setting, @Nullable T value) {
    setting.put(values, value);
    return self();
  }

  /** Sets one of {@link Config#settings()} to a value of the type that its getter returns. */
  public B value(String setting, @Nullable Object value) {
    Setting.named(setting).put(values, value);
    return self();
  }

  /** Sets {@link Config#name()}. */
  public B name(String name) {
    return set(Setting.NAME, name);
  }

  /**
   * Sets a preferred name, treated like the default host name. If it is taken when the node joins,
   * the node appends a unique suffix.
   */
  public B nameUnlessTaken(String name) {
    name(name);
    return set(Setting.NAME_IS_EXPLICIT, false);
  }

  /** Sets {@link Config#transportFactory()}. */
  public B transportFactory(TransportFactory transportFactory) {
    return set(Setting.TRANSPORT_FACTORY, transportFactory);
  }

  /** Sets {@link Config#label()}. */
  public B label(String label) {
    return set(Setting.LABEL, label);
  }

  /** Sets {@link Config#skipInboundLabelCheck()}. */
  public B skipInboundLabelCheck(boolean skipInboundLabelCheck) {
    return set(Setting.SKIP_INBOUND_LABEL_CHECK, skipInboundLabelCheck);
  }

  /** Sets {@link Config#bindAddr()}. */
  public B bindAddr(String bindAddr) {
    return set(Setting.BIND_ADDR, bindAddr);
  }

  /** Sets {@link Config#bindPort()}. */
  public B bindPort(int bindPort) {
    return set(Setting.BIND_PORT, bindPort);
  }

  /** Sets {@link Config#advertiseAddr()}. */
  public B advertiseAddr(@Nullable String advertiseAddr) {
    return set(Setting.ADVERTISE_ADDR, advertiseAddr);
  }

  /** Sets {@link Config#advertiseNetwork()}. */
  public B advertiseNetwork(Collection<String> advertiseNetwork) {
    return set(Setting.ADVERTISE_NETWORK, SettingText.list(advertiseNetwork));
  }

  /** Sets {@link Config#advertiseNetwork()}. */
  public B advertiseNetwork(String... advertiseNetwork) {
    return advertiseNetwork(List.of(advertiseNetwork));
  }

  /** Sets {@link Config#advertisePort()}. */
  public B advertisePort(int advertisePort) {
    return set(Setting.ADVERTISE_PORT, advertisePort);
  }

  /** Sets {@link Config#protocolVersion()}. */
  public B protocolVersion(int protocolVersion) {
    return set(Setting.PROTOCOL_VERSION, protocolVersion);
  }

  /** Sets {@link Config#tcpTimeout()}. */
  public B tcpTimeout(Duration tcpTimeout) {
    return set(Setting.TCP_TIMEOUT, tcpTimeout);
  }

  /** Sets {@link Config#indirectChecks()}. */
  public B indirectChecks(int indirectChecks) {
    return set(Setting.INDIRECT_CHECKS, indirectChecks);
  }

  /** Sets {@link Config#retransmitMult()}. */
  public B retransmitMult(int retransmitMult) {
    return set(Setting.RETRANSMIT_MULT, retransmitMult);
  }

  /** Sets {@link Config#suspicionMult()}. */
  public B suspicionMult(int suspicionMult) {
    return set(Setting.SUSPICION_MULT, suspicionMult);
  }

  /** Sets {@link Config#suspicionMaxTimeoutMult()}. */
  public B suspicionMaxTimeoutMult(int suspicionMaxTimeoutMult) {
    return set(Setting.SUSPICION_MAX_TIMEOUT_MULT, suspicionMaxTimeoutMult);
  }

  /** Sets {@link Config#pushPullInterval()}. */
  public B pushPullInterval(Duration pushPullInterval) {
    return set(Setting.PUSH_PULL_INTERVAL, pushPullInterval);
  }

  /** Sets {@link Config#probeInterval()}. */
  public B probeInterval(Duration probeInterval) {
    return set(Setting.PROBE_INTERVAL, probeInterval);
  }

  /** Sets {@link Config#probeTimeout()}. */
  public B probeTimeout(Duration probeTimeout) {
    return set(Setting.PROBE_TIMEOUT, probeTimeout);
  }

  /** Sets {@link Config#disableTcpPings()}. */
  public B disableTcpPings(boolean disableTcpPings) {
    return set(Setting.DISABLE_TCP_PINGS, disableTcpPings);
  }

  /** Sets {@link Config#disableTcpPingsForNode()}. */
  public B disableTcpPingsForNode(@Nullable Predicate<String> disableTcpPingsForNode) {
    return set(Setting.DISABLE_TCP_PINGS_FOR_NODE, disableTcpPingsForNode);
  }

  /** Sets {@link Config#awarenessMaxMultiplier()}. */
  public B awarenessMaxMultiplier(int awarenessMaxMultiplier) {
    return set(Setting.AWARENESS_MAX_MULTIPLIER, awarenessMaxMultiplier);
  }

  /** Sets {@link Config#gossipInterval()}. */
  public B gossipInterval(Duration gossipInterval) {
    return set(Setting.GOSSIP_INTERVAL, gossipInterval);
  }

  /** Sets {@link Config#gossipNodes()}. */
  public B gossipNodes(int gossipNodes) {
    return set(Setting.GOSSIP_NODES, gossipNodes);
  }

  /** Sets {@link Config#gossipToTheDeadTime()}. */
  public B gossipToTheDeadTime(Duration gossipToTheDeadTime) {
    return set(Setting.GOSSIP_TO_THE_DEAD_TIME, gossipToTheDeadTime);
  }

  /** Sets {@link Config#gossipVerifyIncoming()}. */
  public B gossipVerifyIncoming(boolean gossipVerifyIncoming) {
    return set(Setting.GOSSIP_VERIFY_INCOMING, gossipVerifyIncoming);
  }

  /** Sets {@link Config#gossipVerifyOutgoing()}. */
  public B gossipVerifyOutgoing(boolean gossipVerifyOutgoing) {
    return set(Setting.GOSSIP_VERIFY_OUTGOING, gossipVerifyOutgoing);
  }

  /** Sets {@link Config#enableCompression()}. */
  public B enableCompression(boolean enableCompression) {
    return set(Setting.ENABLE_COMPRESSION, enableCompression);
  }

  /** Sets {@link Config#keyring()}. */
  public B keyring(@Nullable Keyring keyring) {
    return set(Setting.KEYRING, keyring);
  }

  /**
   * Sets the encryption key: 16, 24 or 32 bytes, copied; empty for none. It cannot be read back.
   *
   * <p>If the {@link #keyring} has a different primary key, the configuration gets a new keyring
   * with this key first, then those of the supplied one, which is not changed. {@link
   * Memberlist#keyring()} returns the one in use.
   */
  public B secretKey(byte[] secretKey) {
    return set(Setting.SECRET_KEY, secretKey);
  }

  /** Sets {@link Config#delegate()}. */
  public B delegate(@Nullable Delegate delegate) {
    return set(Setting.DELEGATE, delegate);
  }

  /** Sets {@link Config#delegateProtocolVersion()}. */
  public B delegateProtocolVersion(int delegateProtocolVersion) {
    return set(Setting.DELEGATE_PROTOCOL_VERSION, delegateProtocolVersion);
  }

  /** Sets {@link Config#delegateProtocolMin()}. */
  public B delegateProtocolMin(int delegateProtocolMin) {
    return set(Setting.DELEGATE_PROTOCOL_MIN, delegateProtocolMin);
  }

  /** Sets {@link Config#delegateProtocolMax()}. */
  public B delegateProtocolMax(int delegateProtocolMax) {
    return set(Setting.DELEGATE_PROTOCOL_MAX, delegateProtocolMax);
  }

  /** Sets {@link Config#events()}. */
  public B events(@Nullable EventDelegate events) {
    return set(Setting.EVENTS, events);
  }

  /** Sets {@link Config#conflict()}. */
  public B conflict(@Nullable ConflictDelegate conflict) {
    return set(Setting.CONFLICT, conflict);
  }

  /** Sets {@link Config#merge()}. */
  public B merge(@Nullable MergeDelegate merge) {
    return set(Setting.MERGE, merge);
  }

  /** Sets {@link Config#ping()}. */
  public B ping(@Nullable PingDelegate ping) {
    return set(Setting.PING, ping);
  }

  /** Sets {@link Config#alive()}. */
  public B alive(@Nullable AliveDelegate alive) {
    return set(Setting.ALIVE, alive);
  }

  /** Sets {@link Config#dnsConfigPath()}. */
  public B dnsConfigPath(String dnsConfigPath) {
    return set(Setting.DNS_CONFIG_PATH, dnsConfigPath);
  }

  /** Sets {@link Config#handoffQueueDepth()}. */
  public B handoffQueueDepth(int handoffQueueDepth) {
    return set(Setting.HANDOFF_QUEUE_DEPTH, handoffQueueDepth);
  }

  /** Sets {@link Config#udpBufferSize()}. */
  public B udpBufferSize(int udpBufferSize) {
    return set(Setting.UDP_BUFFER_SIZE, udpBufferSize);
  }

  /** Sets {@link Config#deadNodeReclaimTime()}. */
  public B deadNodeReclaimTime(Duration deadNodeReclaimTime) {
    return set(Setting.DEAD_NODE_RECLAIM_TIME, deadNodeReclaimTime);
  }

  /** Sets {@link Config#requireNodeNames()}. */
  public B requireNodeNames(boolean requireNodeNames) {
    return set(Setting.REQUIRE_NODE_NAMES, requireNodeNames);
  }

  /** Sets {@link Config#cidrsAllowed()}. */
  public B cidrsAllowed(Collection<String> cidrsAllowed) {
    return set(Setting.CIDRS_ALLOWED, List.copyOf(cidrsAllowed));
  }

  /** Sets {@link Config#metricLabels()}. */
  public B metricLabels(Map<String, String> metricLabels) {
    return set(Setting.METRIC_LABELS, metricLabels);
  }

  /**
   * Has no effect.
   *
   * @deprecated the gauge of the broadcast queue is always current
   */
  @Deprecated
  public B queueCheckInterval(Duration queueCheckInterval) {
    return set(Setting.QUEUE_CHECK_INTERVAL, queueCheckInterval);
  }

  /** Sets {@link Config#rejoin()}. */
  public B rejoin(RejoinOptions rejoin) {
    set(Setting.REJOIN_ENABLED, rejoin.enabled());
    set(Setting.REJOIN_INTERVAL, rejoin.interval());
    return set(Setting.REJOIN_FORGET_AFTER, rejoin.forgetAfter());
  }

  /** Changes {@link Config#rejoin()}. */
  public B rejoin(UnaryOperator<RejoinOptions> change) {
    return rejoin(change.apply(new Config(values).rejoin()));
  }

  /** Sets {@link Config#join()}. */
  public B join(JoinOptions join) {
    return set(Setting.JOIN_RESYNC, join.resync());
  }

  /** Changes {@link Config#join()}. */
  public B join(UnaryOperator<JoinOptions> change) {
    return join(change.apply(new Config(values).join()));
  }

  /** Sets {@link Config#detection()}. */
  public B detection(DetectionOptions detection) {
    set(Setting.CRASH_EVIDENCE, detection.crashEvidence());
    set(Setting.LIVING_ACCUSERS, detection.livingAccusers());
    return set(Setting.PROMPT_REFUTATION, detection.promptRefutation());
  }

  /** Changes {@link Config#detection()}. */
  public B detection(UnaryOperator<DetectionOptions> change) {
    return detection(change.apply(new Config(values).detection()));
  }

  /** Sets {@link Config#detectionMaxPause()}. */
  public B detectionMaxPause(Duration maxPause) {
    return set(Setting.MAX_PAUSE, maxPause);
  }

  /** Sets {@link Config#limits()}. */
  public B limits(LimitOptions limits) {
    return set(Setting.LIMITS_STREAMS, limits.streams());
  }

  /** Changes {@link Config#limits()}. */
  public B limits(UnaryOperator<LimitOptions> change) {
    return limits(change.apply(new Config(values).limits()));
  }

  /** Sets {@link Config#channelBacklogBytes()}. */
  public B channelBacklogBytes(int channelBacklogBytes) {
    return set(Setting.CHANNEL_BACKLOG_BYTES, channelBacklogBytes);
  }

  /** Sets {@link Config#interop()}. */
  public B interop(InteropOptions interop) {
    return set(Setting.MAPPED_ADDRESS, interop.mappedAddress());
  }

  /** Changes {@link Config#interop()}. */
  public B interop(UnaryOperator<InteropOptions> change) {
    return interop(change.apply(new Config(values).interop()));
  }

  /** Sets {@link Config#rejoinSeeds()}. */
  public B rejoinSeeds(@Nullable Supplier<? extends Collection<String>> rejoinSeeds) {
    return set(Setting.REJOIN_SEEDS, rejoinSeeds);
  }

  /** Sets {@link Config#streamThreads()}. */
  public B streamThreads(@Nullable ThreadFactory streamThreads) {
    return set(Setting.STREAM_THREADS, streamThreads);
  }

  /** Sets {@link Config#metricsListener()}. */
  public B metricsListener(@Nullable MetricsListener metricsListener) {
    return set(Setting.METRICS_LISTENER, metricsListener);
  }
}
