package io.memberlist.spring.autoconfigure;

import io.memberlist.Config;
import io.memberlist.internal.text.SettingText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;
import org.springframework.util.unit.DataSize;

/**
 * The part of {@link MemberlistProperties} that mirrors {@link Config} under the same names. A
 * property whose default depends on the preset is null until it is set.
 */
public abstract class MemberlistConfigProperties {

  MemberlistConfigProperties() {}

  /**
   * Strips the whitespace and quotes that files and environment variables tend to add to a value.
   */
  public static @Nullable String plain(@Nullable String text) {
    return text == null ? null : SettingText.plain(text);
  }

  /** Sets of defaults for different networks. */
  public enum Preset {
    /** For a local network. */
    LAN,
    /** For networks with longer round-trip times. */
    WAN,
    /** For one machine. */
    LOCAL;

    /** Returns a builder with the defaults of this preset. */
    public Config.Builder builder() {
      return switch (this) {
        case LAN -> Config.lan();
        case WAN -> Config.wan();
        case LOCAL -> Config.local();
      };
    }
  }

  /**
   * Set of defaults to use: lan for one data centre, wan for distant members, local for one
   * machine.
   */
  private Preset preset = Preset.LAN;

  /**
   * Name of this node, unique in the cluster, at most 128 bytes. Default: the host name, followed
   * by the port unless that is 7946, or by a random suffix if the node picks a free port or its
   * name is already in use.
   */
  private @Nullable String name;

  /**
   * Label that keeps clusters apart, at most 255 bytes; it must be the same on all members.
   * Default: none.
   */
  private @Nullable String label;

  /**
   * Whether packets and streams arrive without the label, because something in front of this node,
   * such as a proxy, has checked and removed it.
   */
  private boolean skipInboundLabelCheck = false;

  /**
   * IP address to listen on; 0.0.0.0 means all addresses of this machine. If it is not set, a node
   * with neither an encryption key nor memberlist.trusted-network listens on loopback only.
   */
  private String bindAddr = "0.0.0.0";

  /**
   * Port to listen on over UDP and TCP; 0 picks a free one. If neither this nor advertise-port is
   * set, a free port is also picked when 7946 is in use and the seeds are all loopback addresses
   * with port 7946.
   */
  private int bindPort = 7946;

  /**
   * IP address at which other members reach this node. Default: bind-addr, or one of this machine's
   * addresses if the node listens on all.
   */
  private @Nullable String advertiseAddr;

  /**
   * Networks, such as 10.0.1.0/24, or interfaces, such as eth1, from which to choose the advertised
   * address. The first matching entry is used. Default: bind-addr if it is specific, else the local
   * address from which the seeds are reached.
   */
  private List<String> advertiseNetwork = new ArrayList<>();

  /** Port at which other members reach this node. Default: the port that the node listens on. */
  private @Nullable Integer advertisePort;

  /** Version of the protocol to speak, 1 to 5. Version 1 is only for very old members. */
  private int protocolVersion = 2;

  /**
   * Time limit for opening, reading and writing a TCP connection. Default: 10s (lan), 30s (wan), 1s
   * (local).
   */
  private @Nullable Duration tcpTimeout;

  /**
   * Number of other members that are asked to ping a member that does not answer. Default: 3 (lan),
   * 3 (wan), 1 (local).
   */
  private @Nullable Integer indirectChecks;

  /**
   * Each update is gossiped this many times, multiplied by the number of digits in the cluster
   * size. Default: 4 (lan), 4 (wan), 2 (local).
   */
  private @Nullable Integer retransmitMult;

  /**
   * Minimum time before a suspicion times out, as a multiple of the probe interval. The time grows
   * with the size of the cluster. Default: 4 (lan), 6 (wan), 3 (local).
   */
  private @Nullable Integer suspicionMult;

  /**
   * Factor by which a suspicion lasts longer while no other member confirms it. It has no effect
   * with fewer members than suspicion-mult.
   */
  private int suspicionMaxTimeoutMult = 6;

  /**
   * Time between exchanges of the whole member list with a random member; 0 for none. It grows in
   * clusters of more than 32 members. Default: 30s (lan), 60s (wan), 15s (local).
   */
  private @Nullable Duration pushPullInterval;

  /**
   * Time between probes, which go to each member in turn; 0 disables probing. Default: 1s (lan), 5s
   * (wan), 1s (local).
   */
  private @Nullable Duration probeInterval;

  /**
   * How long to wait for the answer to a ping before asking other members to ping too. Must be less
   * than the probe interval. Default: 500ms (lan), 3s (wan), 200ms (local).
   */
  private @Nullable Duration probeTimeout;

  /** Whether to skip the TCP ping after a UDP probe has failed. */
  private boolean disableTcpPings = false;

  /** Maximum factor by which this node slows its probing while it is unhealthy itself. */
  private int awarenessMaxMultiplier = 8;

  /**
   * Time between two rounds of gossip; 0 for none. Default: 200ms (lan), 500ms (wan), 100ms
   * (local).
   */
  private @Nullable Duration gossipInterval;

  /** Number of members to gossip to in each round. Default: 3 (lan), 4 (wan), 3 (local). */
  private @Nullable Integer gossipNodes;

  /**
   * How long a dead member still receives gossip, so that it can refute its death. Its record is
   * removed later. Default: 30s (lan), 60s (wan), 15s (local).
   */
  private @Nullable Duration gossipToTheDeadTime;

  /** Whether to reject unencrypted traffic. Applies only if a key is set. */
  private boolean gossipVerifyIncoming = true;

  /** Whether to encrypt outgoing traffic. Applies only if a key is set. */
  private boolean gossipVerifyOutgoing = true;

  /**
   * Whether to compress packets and streams if that makes them shorter. Cluster events, evictions
   * and requests are sent uncompressed.
   */
  private boolean enableCompression = true;

  /**
   * Encryption key in base64: 16, 24 or 32 bytes. It is added to memberlist.encryption.keys as the
   * primary key. Default: none.
   */
  private @Nullable String secretKey;

  /** Version of the application's own protocol, for clusters that check it, such as Serf. */
  private int delegateProtocolVersion = 0;

  /** Lowest version of the application's own protocol that this node understands. */
  private int delegateProtocolMin = 0;

  /** Highest version of the application's own protocol that this node understands. */
  private int delegateProtocolMax = 0;

  /** File with the name servers and search domains for resolving the host names of seeds. */
  private String dnsConfigPath = "/etc/resolv.conf";

  /**
   * How many membership updates or user messages from UDP packets may wait in each of their queues
   * before more are dropped.
   */
  private int handoffQueueDepth = 1024;

  /** Size up to which UDP packets are filled with gossip, 512B to 65507B. */
  private DataSize udpBufferSize = DataSize.ofBytes(1400);

  /**
   * Time after which a node at another address may take the name of a dead member. With 0, it must
   * wait until that member is forgotten, after gossip-to-the-dead-time.
   */
  private Duration deadNodeReclaimTime = Duration.ofSeconds(10);

  /** Whether to refuse to send to a destination that has an address but no node name. */
  private boolean requireNodeNames = false;

  /**
   * Networks whose members are accepted, such as 10.0.0.0/8; empty for all. An instance in another
   * network fails to join.
   */
  private List<String> cidrsAllowed = new ArrayList<>();

  /** Tags to add to the meters that the starter registers. */
  private Map<String, String> metricLabels = new LinkedHashMap<>();

  /** Has no effect, because the gauge of the broadcast queue is always current. */
  private Duration queueCheckInterval = Duration.ofSeconds(30);

  /**
   * Returns the value of the property that corresponds to the given {@link Config} setting.
   *
   * @param setting one of {@link Config#settings()}
   * @return the value, or null if the preset's default applies
   */
  public @Nullable Object value(String setting) {
    Object value = this;
    for (var part : setting.split("\\.")) {
      value = value == null ? null : property(value, StringUtils.capitalize(part));
    }
    return value instanceof DataSize size ? size(size) : value;
  }

  /**
   * Calls the getter directly, because a BeanWrapper takes five times as long and delays startup.
   */
  private static @Nullable Object property(Object bean, String name) {
    var getter = ReflectionUtils.findMethod(bean.getClass(), "get" + name);
    var found = getter != null ? getter : ReflectionUtils.findMethod(bean.getClass(), "is" + name);
    return found == null ? null : ReflectionUtils.invokeMethod(found, bean);
  }

  private static Integer size(DataSize size) {
    return (int) Math.min(Integer.MAX_VALUE, size.toBytes());
  }

  public Preset getPreset() {
    return preset;
  }

  public void setPreset(Preset preset) {
    this.preset = preset;
  }

  public @Nullable String getName() {
    return name;
  }

  public void setName(@Nullable String name) {
    this.name = plain(name);
  }

  public @Nullable String getLabel() {
    return label;
  }

  public void setLabel(@Nullable String label) {
    this.label = plain(label);
  }

  public boolean isSkipInboundLabelCheck() {
    return skipInboundLabelCheck;
  }

  public void setSkipInboundLabelCheck(boolean skipInboundLabelCheck) {
    this.skipInboundLabelCheck = skipInboundLabelCheck;
  }

  public String getBindAddr() {
    return bindAddr;
  }

  public void setBindAddr(String bindAddr) {
    var address = SettingText.address(bindAddr);
    // The value is empty if it comes from an environment variable without a value.
    this.bindAddr = address.isEmpty() ? "0.0.0.0" : address;
  }

  public int getBindPort() {
    return bindPort;
  }

  public void setBindPort(int bindPort) {
    this.bindPort = bindPort;
  }

  public @Nullable String getAdvertiseAddr() {
    return advertiseAddr;
  }

  public void setAdvertiseAddr(@Nullable String advertiseAddr) {
    var address = advertiseAddr == null ? "" : SettingText.address(advertiseAddr);
    this.advertiseAddr = address.isEmpty() ? null : address;
  }

  public List<String> getAdvertiseNetwork() {
    return advertiseNetwork;
  }

  public void setAdvertiseNetwork(List<String> advertiseNetwork) {
    this.advertiseNetwork = SettingText.list(advertiseNetwork);
  }

  public @Nullable Integer getAdvertisePort() {
    return advertisePort;
  }

  public void setAdvertisePort(@Nullable Integer advertisePort) {
    this.advertisePort = advertisePort;
  }

  public int getProtocolVersion() {
    return protocolVersion;
  }

  public void setProtocolVersion(int protocolVersion) {
    this.protocolVersion = protocolVersion;
  }

  public @Nullable Duration getTcpTimeout() {
    return tcpTimeout;
  }

  public void setTcpTimeout(@Nullable Duration tcpTimeout) {
    this.tcpTimeout = tcpTimeout;
  }

  public @Nullable Integer getIndirectChecks() {
    return indirectChecks;
  }

  public void setIndirectChecks(@Nullable Integer indirectChecks) {
    this.indirectChecks = indirectChecks;
  }

  public @Nullable Integer getRetransmitMult() {
    return retransmitMult;
  }

  public void setRetransmitMult(@Nullable Integer retransmitMult) {
    this.retransmitMult = retransmitMult;
  }

  public @Nullable Integer getSuspicionMult() {
    return suspicionMult;
  }

  public void setSuspicionMult(@Nullable Integer suspicionMult) {
    this.suspicionMult = suspicionMult;
  }

  public int getSuspicionMaxTimeoutMult() {
    return suspicionMaxTimeoutMult;
  }

  public void setSuspicionMaxTimeoutMult(int suspicionMaxTimeoutMult) {
    this.suspicionMaxTimeoutMult = suspicionMaxTimeoutMult;
  }

  public @Nullable Duration getPushPullInterval() {
    return pushPullInterval;
  }

  public void setPushPullInterval(@Nullable Duration pushPullInterval) {
    this.pushPullInterval = pushPullInterval;
  }

  public @Nullable Duration getProbeInterval() {
    return probeInterval;
  }

  public void setProbeInterval(@Nullable Duration probeInterval) {
    this.probeInterval = probeInterval;
  }

  public @Nullable Duration getProbeTimeout() {
    return probeTimeout;
  }

  public void setProbeTimeout(@Nullable Duration probeTimeout) {
    this.probeTimeout = probeTimeout;
  }

  public boolean isDisableTcpPings() {
    return disableTcpPings;
  }

  public void setDisableTcpPings(boolean disableTcpPings) {
    this.disableTcpPings = disableTcpPings;
  }

  public int getAwarenessMaxMultiplier() {
    return awarenessMaxMultiplier;
  }

  public void setAwarenessMaxMultiplier(int awarenessMaxMultiplier) {
    this.awarenessMaxMultiplier = awarenessMaxMultiplier;
  }

  public @Nullable Duration getGossipInterval() {
    return gossipInterval;
  }

  public void setGossipInterval(@Nullable Duration gossipInterval) {
    this.gossipInterval = gossipInterval;
  }

  public @Nullable Integer getGossipNodes() {
    return gossipNodes;
  }

  public void setGossipNodes(@Nullable Integer gossipNodes) {
    this.gossipNodes = gossipNodes;
  }

  public @Nullable Duration getGossipToTheDeadTime() {
    return gossipToTheDeadTime;
  }

  public void setGossipToTheDeadTime(@Nullable Duration gossipToTheDeadTime) {
    this.gossipToTheDeadTime = gossipToTheDeadTime;
  }

  public boolean isGossipVerifyIncoming() {
    return gossipVerifyIncoming;
  }

  public void setGossipVerifyIncoming(boolean gossipVerifyIncoming) {
    this.gossipVerifyIncoming = gossipVerifyIncoming;
  }

  public boolean isGossipVerifyOutgoing() {
    return gossipVerifyOutgoing;
  }

  public void setGossipVerifyOutgoing(boolean gossipVerifyOutgoing) {
    this.gossipVerifyOutgoing = gossipVerifyOutgoing;
  }

  public boolean isEnableCompression() {
    return enableCompression;
  }

  public void setEnableCompression(boolean enableCompression) {
    this.enableCompression = enableCompression;
  }

  public @Nullable String getSecretKey() {
    return secretKey;
  }

  public void setSecretKey(@Nullable String secretKey) {
    this.secretKey = secretKey;
  }

  public int getDelegateProtocolVersion() {
    return delegateProtocolVersion;
  }

  public void setDelegateProtocolVersion(int delegateProtocolVersion) {
    this.delegateProtocolVersion = delegateProtocolVersion;
  }

  public int getDelegateProtocolMin() {
    return delegateProtocolMin;
  }

  public void setDelegateProtocolMin(int delegateProtocolMin) {
    this.delegateProtocolMin = delegateProtocolMin;
  }

  public int getDelegateProtocolMax() {
    return delegateProtocolMax;
  }

  public void setDelegateProtocolMax(int delegateProtocolMax) {
    this.delegateProtocolMax = delegateProtocolMax;
  }

  public String getDnsConfigPath() {
    return dnsConfigPath;
  }

  public void setDnsConfigPath(String dnsConfigPath) {
    this.dnsConfigPath = SettingText.plain(dnsConfigPath);
  }

  public int getHandoffQueueDepth() {
    return handoffQueueDepth;
  }

  public void setHandoffQueueDepth(int handoffQueueDepth) {
    this.handoffQueueDepth = handoffQueueDepth;
  }

  public DataSize getUdpBufferSize() {
    return udpBufferSize;
  }

  public void setUdpBufferSize(DataSize udpBufferSize) {
    this.udpBufferSize = udpBufferSize;
  }

  public Duration getDeadNodeReclaimTime() {
    return deadNodeReclaimTime;
  }

  public void setDeadNodeReclaimTime(Duration deadNodeReclaimTime) {
    this.deadNodeReclaimTime = deadNodeReclaimTime;
  }

  public boolean isRequireNodeNames() {
    return requireNodeNames;
  }

  public void setRequireNodeNames(boolean requireNodeNames) {
    this.requireNodeNames = requireNodeNames;
  }

  public List<String> getCidrsAllowed() {
    return cidrsAllowed;
  }

  public void setCidrsAllowed(List<String> cidrsAllowed) {
    this.cidrsAllowed = SettingText.list(cidrsAllowed);
  }

  public Map<String, String> getMetricLabels() {
    return metricLabels;
  }

  public void setMetricLabels(Map<String, String> metricLabels) {
    this.metricLabels = metricLabels;
  }

  public Duration getQueueCheckInterval() {
    return queueCheckInterval;
  }

  public void setQueueCheckInterval(Duration queueCheckInterval) {
    this.queueCheckInterval = queueCheckInterval;
  }
}
