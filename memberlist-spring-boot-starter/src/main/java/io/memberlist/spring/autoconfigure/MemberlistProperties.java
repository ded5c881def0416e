package io.memberlist.spring.autoconfigure;

import io.memberlist.internal.text.SettingText;
import io.memberlist.join.Backoff;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.core.io.Resource;
import org.springframework.util.unit.DataSize;

/** Properties {@code memberlist.*}: those of {@link io.memberlist.Config} and the starter's own. */
@ConfigurationProperties("memberlist")
public class MemberlistProperties extends MemberlistConfigProperties {

  /** Whether to create a node. */
  private boolean enabled = true;

  /**
   * Whether the node starts with the application. Otherwise, call MemberlistLifecycle.start(),
   * which also joins the seeds.
   */
  private boolean autoStartup = true;

  /**
   * Whether the node keeps an application without a web server running until it is stopped. Disable
   * it for an application that should exit when its work is done. A Spring Batch job or Spring
   * Cloud Task exits unless this is set explicitly.
   */
  private boolean keepAlive = true;

  private boolean keepAliveRequested;

  /**
   * Whether to restart a node that stopped after a fatal error. Restarts use the same back-off as
   * join attempts.
   */
  private boolean restart = true;

  /**
   * Whether the node runs alone, regardless of other properties: it listens on a free loopback port
   * and joins no cluster. Intended for an application's tests.
   */
  private boolean standalone;

  /**
   * Whether your network already ensures that only members can reach the gossip port. If false, a
   * node that accepts unencrypted messages listens on loopback only, and does not start if its
   * settings point at other machines.
   */
  private boolean trustedNetwork;

  /**
   * Tags of this node, announced to all members in Serf's encoding: at most 512 bytes together with
   * the starter's own tags.
   */
  private Map<String, String> tags = new LinkedHashMap<>();

  private final Encryption encryption = new Encryption();

  private final Join join = new Join();

  private final Rejoin rejoin = new Rejoin();

  private final Detection detection = new Detection();

  private final Limits limits = new Limits();
  private final Channels channels = new Channels();

  private final Interop interop = new Interop();

  private final Leave leave = new Leave();

  private final Events events = new Events();

  private final Health health = new Health();

  private final Metrics metrics = new Metrics();

  public boolean isEnabled() {
    return enabled;
  }

  public void setEnabled(boolean enabled) {
    this.enabled = enabled;
  }

  public boolean isAutoStartup() {
    return autoStartup;
  }

  public void setAutoStartup(boolean autoStartup) {
    this.autoStartup = autoStartup;
  }

  public boolean isKeepAlive() {
    return keepAlive;
  }

  public void setKeepAlive(boolean keepAlive) {
    this.keepAlive = keepAlive;
    this.keepAliveRequested = keepAlive;
  }

  /** Returns whether keep-alive was set to true, as opposed to being true by default. */
  public boolean keepAliveRequested() {
    return keepAliveRequested;
  }

  public boolean isRestart() {
    return restart;
  }

  public void setRestart(boolean restart) {
    this.restart = restart;
  }

  public boolean isStandalone() {
    return standalone;
  }

  public void setStandalone(boolean standalone) {
    this.standalone = standalone;
  }

  public boolean isTrustedNetwork() {
    return trustedNetwork;
  }

  public void setTrustedNetwork(boolean trustedNetwork) {
    this.trustedNetwork = trustedNetwork;
  }

  public Map<String, String> getTags() {
    return tags;
  }

  public void setTags(Map<String, String> tags) {
    this.tags = tags;
  }

  public Encryption getEncryption() {
    return encryption;
  }

  public Join getJoin() {
    return join;
  }

  public Rejoin getRejoin() {
    return rejoin;
  }

  public Detection getDetection() {
    return detection;
  }

  public Channels getChannels() {
    return channels;
  }

  public Limits getLimits() {
    return limits;
  }

  public Interop getInterop() {
    return interop;
  }

  public Leave getLeave() {
    return leave;
  }

  public Events getEvents() {
    return events;
  }

  public Health getHealth() {
    return health;
  }

  public Metrics getMetrics() {
    return metrics;
  }

  /** Encryption of packets and streams. */
  public static class Encryption {

    /** Keys in base64, 16, 24 or 32 bytes each; the first encrypts, all decrypt. */
    private List<String> keys = new ArrayList<>();

    /**
     * File that holds the keys as a JSON array of base64 strings, primary key first. If writable,
     * it is rewritten whenever the keys change. Default: none.
     */
    private @Nullable Resource keyringFile;

    public @Nullable Resource getKeyringFile() {
      return keyringFile;
    }

    public void setKeyringFile(@Nullable Resource keyringFile) {
      this.keyringFile = keyringFile;
    }

    public List<String> getKeys() {
      return keys;
    }

    public void setKeys(List<String> keys) {
      this.keys = keys;
    }

    @Override
    public String toString() {
      return "Encryption(" + keys.size() + " keys)";
    }
  }

  /** Joining the cluster at startup. */
  public static class Join {

    /**
     * Members to join at startup: [name/]host[:port]. Host names are resolved again for each
     * attempt. "none" says that this is the only or the first instance.
     */
    private List<String> seeds = new ArrayList<>();

    // Not named like its accessor. Spring would take the pair for a property, which a refresh
    // then fails to reset.
    private List<String> seedsAsTyped = List.of();

    /**
     * Whether startup waits for the first successful join, and fails without one. A node that is
     * its own only seed starts anyway.
     */
    private boolean failFast = false;

    /** How long startup waits with fail-fast. */
    private Duration timeout = Duration.ofSeconds(30);

    /** Number of other members that the node must know before a join counts as successful. */
    private int minSeeds = 1;

    /**
     * Whether the node exchanges member lists again shortly after joining, to catch members that it
     * missed. In clusters of up to 128 members, it also notifies each member directly when it joins
     * or leaves.
     */
    private boolean resync = true;

    private final Retry retry = new Retry();

    public List<String> getSeeds() {
      return seeds;
    }

    public void setSeeds(List<String> seeds) {
      this.seedsAsTyped = List.copyOf(seeds);
      this.seeds = new ArrayList<>(SettingText.seeds(seeds));
    }

    /**
     * Returns the seeds exactly as configured, so that a malformed one can be reported with its
     * original index.
     */
    public List<String> typedSeeds() {
      return seedsAsTyped;
    }

    public boolean isFailFast() {
      return failFast;
    }

    public void setFailFast(boolean failFast) {
      this.failFast = failFast;
    }

    public Duration getTimeout() {
      return timeout;
    }

    public void setTimeout(Duration timeout) {
      this.timeout = timeout;
    }

    public int getMinSeeds() {
      return minSeeds;
    }

    public void setMinSeeds(int minSeeds) {
      this.minSeeds = minSeeds;
    }

    public boolean isResync() {
      return resync;
    }

    public void setResync(boolean resync) {
      this.resync = resync;
    }

    public Retry getRetry() {
      return retry;
    }

    /** Back-off between join attempts. */
    public static class Retry {

      /** Pause after the first failed attempt. */
      private Duration delay = Duration.ofSeconds(1);

      /** Factor by which the pause grows after each failed attempt. */
      private double multiplier = 2.0;

      /** Maximum pause between attempts, before jitter is applied. */
      private Duration maxDelay = Duration.ofSeconds(30);

      /** Each pause varies at random by up to this much. */
      private Duration jitter = Duration.ofMillis(500);

      /** Maximum number of attempts after the first one. Default: unlimited. */
      private @Nullable Long maxRetries;

      public Backoff toBackoff() {
        return new Backoff(delay, multiplier, maxDelay, jitter);
      }

      public Duration getDelay() {
        return delay;
      }

      public void setDelay(Duration delay) {
        this.delay = delay;
      }

      public double getMultiplier() {
        return multiplier;
      }

      public void setMultiplier(double multiplier) {
        this.multiplier = multiplier;
      }

      public Duration getMaxDelay() {
        return maxDelay;
      }

      public void setMaxDelay(Duration maxDelay) {
        this.maxDelay = maxDelay;
      }

      public Duration getJitter() {
        return jitter;
      }

      public void setJitter(Duration jitter) {
        this.jitter = jitter;
      }

      public @Nullable Long getMaxRetries() {
        return maxRetries;
      }

      public void setMaxRetries(@Nullable Long maxRetries) {
        this.maxRetries = maxRetries;
      }
    }
  }

  /** Searching for lost members while the node runs. */
  public static class Rejoin {

    /**
     * Whether the node keeps trying to reach missing seeds and failed members, which heals
     * partitions.
     */
    private boolean enabled = true;

    /** Time between rounds of rejoin attempts. */
    private Duration interval = Duration.ofSeconds(30);

    /** How long lost members are searched for. */
    private Duration forgetAfter = Duration.ofHours(72);

    /**
     * File in which the current members are saved. After a restart, they are tried as additional
     * seeds. Default: none.
     */
    private @Nullable Path peersFile;

    public boolean isEnabled() {
      return enabled;
    }

    public void setEnabled(boolean enabled) {
      this.enabled = enabled;
    }

    public Duration getInterval() {
      return interval;
    }

    public void setInterval(Duration interval) {
      this.interval = interval;
    }

    public Duration getForgetAfter() {
      return forgetAfter;
    }

    public void setForgetAfter(Duration forgetAfter) {
      this.forgetAfter = forgetAfter;
    }

    public @Nullable Path getPeersFile() {
      return peersFile;
    }

    public void setPeersFile(@Nullable Path peersFile) {
      this.peersFile = peersFile;
    }
  }

  /** Additions to failure detection. */
  public static class Detection {

    /**
     * Whether a member is declared dead at once if it closes its long-lived TCP connection, refuses
     * a new one and answers no direct or indirect ping.
     */
    private boolean crashEvidence = true;

    /**
     * Whether only live members count towards the confirmations that a suspicion expects. In a
     * small cluster, a paused or unreachable member is then declared dead sooner.
     */
    private boolean livingAccusers;

    /**
     * How long a member may stay silent before it is declared dead, without waiting for its
     * suspicion to time out. All members asked to ping it, at least two, must confirm the silence.
     * It never extends a suspicion. Off unless set.
     */
    private @Nullable Duration maxPause;

    /** Whether to tell a suspected member of the suspicion as soon as it sends a packet. */
    private boolean promptRefutation = true;

    public boolean isCrashEvidence() {
      return crashEvidence;
    }

    public void setCrashEvidence(boolean crashEvidence) {
      this.crashEvidence = crashEvidence;
    }

    public boolean isLivingAccusers() {
      return livingAccusers;
    }

    public void setLivingAccusers(boolean livingAccusers) {
      this.livingAccusers = livingAccusers;
    }

    public @Nullable Duration getMaxPause() {
      return maxPause;
    }

    public void setMaxPause(@Nullable Duration maxPause) {
      this.maxPause = maxPause;
    }

    public boolean isPromptRefutation() {
      return promptRefutation;
    }

    public void setPromptRefutation(boolean promptRefutation) {
      this.promptRefutation = promptRefutation;
    }
  }

  /** Resource limits. */
  public static class Limits {

    /** How many incoming TCP connections are served at the same time. */
    private int streams = 1024;

    public int getStreams() {
      return streams;
    }

    public void setStreams(int streams) {
      this.streams = streams;
    }
  }

  /** The channels that carry cluster events, evictions and requests. */
  public static class Channels {

    /**
     * Maximum total size of the sent messages that members have not yet acknowledged, at least
     * 64KB. Beyond that, the oldest are dropped and their receivers are notified. If this is not
     * set and the heap is below 120MB, it is an eighth of the heap, or more if the max-size of
     * events or requests requires it.
     */
    private DataSize backlogBytes = DataSize.ofMegabytes(32);

    public DataSize getBacklogBytes() {
      return backlogBytes;
    }

    public void setBacklogBytes(DataSize backlogBytes) {
      this.backlogBytes = backlogBytes;
    }
  }

  /** Compatibility with other implementations. */
  public static class Interop {

    /**
     * Whether to announce an IPv4 address in its 16-byte form, as Go members do when they listen on
     * all addresses.
     */
    private boolean mappedAddress = false;

    public boolean isMappedAddress() {
      return mappedAddress;
    }

    public void setMappedAddress(boolean mappedAddress) {
      this.mappedAddress = mappedAddress;
    }
  }

  /** Leaving when the application stops. */
  public static class Leave {

    /**
     * Whether the node announces that it is leaving. Otherwise, the other members detect a failure.
     */
    private boolean enabled = true;

    /** How long to wait for the leave message to spread. */
    private Duration timeout = Duration.ofSeconds(5);

    /** How long to keep answering after leaving, if there are other members. */
    private Duration propagationDelay = Duration.ofSeconds(1);

    public boolean isEnabled() {
      return enabled;
    }

    public void setEnabled(boolean enabled) {
      this.enabled = enabled;
    }

    public Duration getTimeout() {
      return timeout;
    }

    public void setTimeout(Duration timeout) {
      this.timeout = timeout;
    }

    public Duration getPropagationDelay() {
      return propagationDelay;
    }

    public void setPropagationDelay(Duration propagationDelay) {
      this.propagationDelay = propagationDelay;
    }
  }

  /** Application events. */
  public static class Events {

    /** Whether the node's membership, lifecycle and message events are published. */
    private boolean enabled = true;

    /** Whether user messages are published as MessageReceivedEvent if there is no Delegate bean. */
    private boolean messages = true;

    /** Number of waiting events at which a warning is logged. */
    private int warnQueueSize = 1024;

    public boolean isEnabled() {
      return enabled;
    }

    public void setEnabled(boolean enabled) {
      this.enabled = enabled;
    }

    public boolean isMessages() {
      return messages;
    }

    public void setMessages(boolean messages) {
      this.messages = messages;
    }

    public int getWarnQueueSize() {
      return warnQueueSize;
    }

    public void setWarnQueueSize(int warnQueueSize) {
      this.warnQueueSize = warnQueueSize;
    }
  }

  /** Settings of the health contributor. */
  public static class Health {

    /** Minimum number of members, including this one. With fewer, health is DOWN. */
    private int minMembers = 1;

    /**
     * How long membership must be stable after startup before health is UP; 0 disables the wait.
     */
    private Duration settleTime = Duration.ZERO;

    public int getMinMembers() {
      return minMembers;
    }

    public void setMinMembers(int minMembers) {
      this.minMembers = minMembers;
    }

    public Duration getSettleTime() {
      return settleTime;
    }

    public void setSettleTime(Duration settleTime) {
      this.settleTime = settleTime;
    }
  }

  /** Settings of the Micrometer meters. */
  public static class Metrics {

    /** Naming schemes for meters. */
    public enum Names {
      /** Lower case with dots. */
      STANDARD,
      /** The metric names of HashiCorp's memberlist. */
      REFERENCE
    }

    /**
     * Names of the meters: standard (lower case with dots) or reference (the metric names of
     * HashiCorp's memberlist).
     */
    private Names names = Names.STANDARD;

    public Names getNames() {
      return names;
    }

    public void setNames(Names names) {
      this.names = names;
    }
  }
}
