package io.memberlist;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.memberlist.ConfigException.Violation;
import io.memberlist.internal.DefaultBacklog;
import io.memberlist.internal.net.AllowList;
import io.memberlist.internal.net.IpAddress;
import io.memberlist.internal.net.PlainText;
import io.memberlist.internal.text.SettingText;
import io.memberlist.metrics.MetricsListener;
import io.memberlist.transport.NetTransport;
import io.memberlist.transport.TransportFactory;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The table of all settings. Each row has a name, a constraint and the defaults: either one for all
 * presets, or one for each {@link Preset}. Durations are in milliseconds. The getters of {@link
 * Config} document what the settings mean.
 *
 * <p>A configuration is an array with one slot per setting.
 */
final class Setting<T> {

  private static final List<Setting<?>> ALL = new ArrayList<>();

  static final Setting<String> NAME = text("name", Setting::name, "");
  static final Setting<String> LABEL = text("label", Setting::label, "");
  static final Setting<Boolean> SKIP_INBOUND_LABEL_CHECK = flag("skipInboundLabelCheck", false);
  static final Setting<String> BIND_ADDR = ip("bindAddr", Setting::address, "0.0.0.0");
  static final Setting<Integer> BIND_PORT = number("bindPort", within(0, 65_535), 7946);
  static final Setting<String> ADVERTISE_ADDR = ip("advertiseAddr", Setting::reachable, null);
  static final Setting<List<String>> ADVERTISE_NETWORK =
      words("advertiseNetwork", Setting::networksOrInterfaces);
  static final Setting<Integer> ADVERTISE_PORT = number("advertisePort", within(0, 65_535), 0);
  static final Setting<Integer> PROTOCOL_VERSION = number("protocolVersion", within(1, 5), 2);
  static final Setting<Duration> TCP_TIMEOUT = positive("tcpTimeout", 10_000, 30_000, 1_000);
  static final Setting<Integer> INDIRECT_CHECKS = number("indirectChecks", atLeast(0), 3, 3, 1);
  static final Setting<Integer> RETRANSMIT_MULT = number("retransmitMult", atLeast(1), 4, 4, 2);
  static final Setting<Integer> SUSPICION_MULT = number("suspicionMult", atLeast(1), 4, 6, 3);
  static final Setting<Integer> SUSPICION_MAX_TIMEOUT_MULT =
      number("suspicionMaxTimeoutMult", atLeast(1), 6);
  static final Setting<Duration> PUSH_PULL_INTERVAL =
      duration("pushPullInterval", 30_000, 60_000, 15_000);
  static final Setting<Duration> PROBE_INTERVAL = duration("probeInterval", 1_000, 5_000, 1_000);
  static final Setting<Duration> PROBE_TIMEOUT = positive("probeTimeout", 500, 3_000, 200);
  static final Setting<Boolean> DISABLE_TCP_PINGS = flag("disableTcpPings", false);
  static final Setting<Integer> AWARENESS_MAX_MULTIPLIER =
      number("awarenessMaxMultiplier", atLeast(1), 8);
  static final Setting<Duration> GOSSIP_INTERVAL = duration("gossipInterval", 200, 500, 100);
  static final Setting<Integer> GOSSIP_NODES = number("gossipNodes", atLeast(0), 3, 4, 3);
  static final Setting<Duration> GOSSIP_TO_THE_DEAD_TIME =
      duration("gossipToTheDeadTime", 30_000, 60_000, 15_000);
  static final Setting<Boolean> GOSSIP_VERIFY_INCOMING = flag("gossipVerifyIncoming", true);
  static final Setting<Boolean> GOSSIP_VERIFY_OUTGOING = flag("gossipVerifyOutgoing", true);
  static final Setting<Boolean> ENABLE_COMPRESSION = flag("enableCompression", true);

  /** The builder holds the secret key until {@code build()} moves it to the keyring. */
  static final Setting<byte[]> SECRET_KEY =
      new Setting<>(
          "secretKey", byte[].class, Keyring::parseKey, noConstraint(), new byte[][] {{}});

  static final Setting<Integer> DELEGATE_PROTOCOL_VERSION =
      number("delegateProtocolVersion", within(0, 255), 0);
  static final Setting<Integer> DELEGATE_PROTOCOL_MIN =
      number("delegateProtocolMin", within(0, 255), 0);
  static final Setting<Integer> DELEGATE_PROTOCOL_MAX =
      number("delegateProtocolMax", within(0, 255), 0);
  static final Setting<String> DNS_CONFIG_PATH =
      text("dnsConfigPath", Setting::path, "/etc/resolv.conf");
  static final Setting<Integer> HANDOFF_QUEUE_DEPTH = number("handoffQueueDepth", atLeast(1), 1024);
  static final Setting<Integer> UDP_BUFFER_SIZE =
      number("udpBufferSize", within(512, 65_507), 1400);
  static final Setting<Duration> DEAD_NODE_RECLAIM_TIME = duration("deadNodeReclaimTime", 0);
  static final Setting<Boolean> REQUIRE_NODE_NAMES = flag("requireNodeNames", false);
  static final Setting<List<String>> CIDRS_ALLOWED = words("cidrsAllowed", Setting::networks);
  static final Setting<Map<String, String>> METRIC_LABELS =
      new Setting<>("metricLabels", Map.class, SettingText::labels, noConstraint(), Map.of());
  static final Setting<Duration> QUEUE_CHECK_INTERVAL = positive("queueCheckInterval", 30_000);
  static final Setting<Boolean> REJOIN_ENABLED = flag("rejoin.enabled", false);
  static final Setting<Duration> REJOIN_INTERVAL = positive("rejoin.interval", 30_000);
  static final Setting<Duration> REJOIN_FORGET_AFTER =
      duration("rejoin.forgetAfter", 72 * 60 * 60_000);
  static final Setting<Boolean> JOIN_RESYNC = flag("join.resync", false);
  static final Setting<Boolean> CRASH_EVIDENCE = flag("detection.crashEvidence", false);
  static final Setting<Boolean> LIVING_ACCUSERS = flag("detection.livingAccusers", false);
  static final Setting<Boolean> PROMPT_REFUTATION = flag("detection.promptRefutation", false);
  static final Setting<Duration> MAX_PAUSE = duration("detection.maxPause", 0);
  static final Setting<Integer> LIMITS_STREAMS = number("limits.streams", atLeast(1), 1024);
  static final Setting<Integer> CHANNEL_BACKLOG_BYTES =
      number("channels.backlogBytes", atLeast(65_536), DefaultBacklog.bytes());
  static final Setting<Boolean> MAPPED_ADDRESS = flag("interop.mappedAddress", false);

  // The following settings have no text form.

  /** The name was set explicitly, so the node must not replace it after a conflict. */
  static final Setting<Boolean> NAME_IS_EXPLICIT = object(false);

  static final Setting<TransportFactory> TRANSPORT_FACTORY = object(NetTransport.factory());
  static final Setting<Predicate<String>> DISABLE_TCP_PINGS_FOR_NODE = object(null);
  static final Setting<Keyring> KEYRING = object(null);
  static final Setting<Delegate> DELEGATE = object(null);
  static final Setting<EventDelegate> EVENTS = object(null);
  static final Setting<ConflictDelegate> CONFLICT = object(null);
  static final Setting<MergeDelegate> MERGE = object(null);
  static final Setting<PingDelegate> PING = object(null);
  static final Setting<AliveDelegate> ALIVE = object(null);
  static final Setting<Supplier<? extends Collection<String>>> REJOIN_SEEDS = object(null);
  static final Setting<ThreadFactory> STREAM_THREADS = object(null);
  static final Setting<MetricsListener> METRICS_LISTENER = object(null);

  final String name;
  private final Class<?> type;
  private final @Nullable Function<String, T> parser;
  private final Function<T, @Nullable String> validator;
  private final List<T> presets;
  private final int slot = ALL.size();

  @SafeVarargs
  @SuppressWarnings("varargs")
  private Setting(
      String name,
      Class<?> type,
      @Nullable Function<String, T> parser,
      Function<T, @Nullable String> validator,
      @Nullable T... presets) {
    this.name = name;
    this.type = type;
    this.parser = parser;
    this.validator = validator;
    this.presets = Arrays.asList(presets);
    ALL.add(this);
  }

  private static Setting<String> text(
      String name, Function<String, @Nullable String> validator, String preset) {
    return new Setting<>(name, String.class, text -> text, validator, preset);
  }

  private static Setting<String> ip(
      String name, Function<String, @Nullable String> validator, @Nullable String preset) {
    return new Setting<>(name, String.class, SettingText::address, validator, preset);
  }

  private static Setting<List<String>> words(
      String name, Function<List<String>, @Nullable String> validator) {
    return new Setting<>(name, List.class, PlainText::words, validator, List.of());
  }

  private static Setting<Boolean> flag(String name, boolean preset) {
    return new Setting<>(name, Boolean.class, SettingText::flag, noConstraint(), preset);
  }

  private static Setting<Integer> number(
      String name, Function<Integer, @Nullable String> validator, Integer... presets) {
    return new Setting<>(name, Integer.class, SettingText::number, validator, presets);
  }

  private static Setting<Duration> duration(String name, int... millis) {
    return duration(name, Setting::notNegative, millis);
  }

  private static Setting<Duration> positive(String name, int... millis) {
    return duration(name, v -> v.isZero() ? "must be greater than 0" : notNegative(v), millis);
  }

  private static Setting<Duration> duration(
      String name, Function<Duration, @Nullable String> validator, int... millis) {
    var presets = new Duration[millis.length];
    for (int i = 0; i < millis.length; i++) {
      presets[i] = Duration.ofMillis(millis[i]);
    }
    return new Setting<>(name, Duration.class, SettingText::duration, validator, presets);
  }

  private static <T> Setting<T> object(@Nullable T preset) {
    return new Setting<>("", Object.class, null, noConstraint(), preset);
  }

  // A validator returns the reason why a value is invalid, or null if it is valid.

  private static <T> Function<T, @Nullable String> noConstraint() {
    return value -> null;
  }

  private static Function<Integer, @Nullable String> within(int min, int max) {
    return value -> value < min || value > max ? "must be within " + min + ".." + max : null;
  }

  private static Function<Integer, @Nullable String> atLeast(int min) {
    return value -> value < min ? "must be at least " + min : null;
  }

  /** Also bounds the duration, so that twice its nanoseconds still fit into a {@code long}. */
  private static @Nullable String notNegative(Duration value) {
    return value.isNegative()
        ? "must not be negative"
        : value.compareTo(Duration.ofDays(36_500)) > 0 ? "must be at most 36500 days" : null;
  }

  private static @Nullable String name(String text) {
    return text.isEmpty() ? "must not be empty" : label(text);
  }

  private static @Nullable String label(String text) {
    int bytes = text.getBytes(UTF_8).length;
    if (bytes > 255) {
      return "is too long: " + bytes + " bytes, the limit is 255";
    }
    // an unpaired surrogate would reach the peers as a different character
    return UTF_8.newEncoder().canEncode(text)
        ? null
        : "has characters that cannot be encoded in UTF-8";
  }

  private static @Nullable String address(String text) {
    return IpAddress.isLiteral(text)
        ? null
        : "must be an IP address; 0.0.0.0 stands for all addresses of this machine";
  }

  private static @Nullable String reachable(String text) {
    var ip = IpAddress.parse(text);
    return ip == null || IpAddress.isUnspecified(ip)
        ? "must be an IP address that others can reach"
        : null;
  }

  private static @Nullable String networks(List<String> texts) {
    try {
      AllowList.of(texts);
      return null;
    } catch (IllegalArgumentException e) {
      return e.getMessage();
    }
  }

  /** Validates the entries with a slash as networks. The others name interfaces. */
  private static @Nullable String networksOrInterfaces(List<String> texts) {
    return networks(texts.stream().filter(text -> text.contains("/")).toList());
  }

  private static @Nullable String path(String text) {
    try {
      var ignored = Path.of(text);
      return null;
    } catch (InvalidPathException e) {
      return "is not the path of a file: " + e.getReason();
    }
  }

  /** Returns the settings that can be written as text. */
  static Stream<Setting<?>> withTextForm() {
    return ALL.stream().filter(setting -> setting.parser != null);
  }

  /**
   * Returns the setting with that name, ignoring case and hyphens.
   *
   * @throws IllegalArgumentException if no such setting can be written as text
   */
  static Setting<?> named(String name) {
    var normalized = name.replace("-", "");
    for (var setting : ALL) {
      if (setting.parser != null && setting.name.equalsIgnoreCase(normalized)) {
        return setting;
      }
    }
    throw new IllegalArgumentException("there is no such setting");
  }

  /** Returns a new array with the preset's value of every setting. */
  static Object[] defaults(Preset preset) {
    return ALL.stream().map(setting -> setting.defaultFor(preset)).toArray();
  }

  private @Nullable T defaultFor(Preset preset) {
    boolean sameInAllPresets = presets.size() == 1;
    return presets.get(sameInAllPresets ? 0 : preset.ordinal());
  }

  private boolean isOptional() {
    return defaultFor(Preset.LAN) == null;
  }

  @SuppressWarnings({"unchecked", "NullAway"}) // callers know which ones can be null
  T get(Object[] values) {
    return (T) values[slot];
  }

  /** Stores a value, which may be null only if the default is null. */
  @SuppressWarnings("NullAway")
  void put(Object[] values, @Nullable Object value) {
    if (value == null && !isOptional()) {
      throw new NullPointerException(name);
    }
    values[slot] = copy(type.cast(value));
    if (slot == NAME.slot) {
      values[NAME_IS_EXPLICIT.slot] = true;
    }
  }

  /** Copies mutable values, so that the caller cannot change them afterwards. */
  private static @Nullable Object copy(@Nullable Object value) {
    if (value instanceof Map<?, ?> map) {
      return Collections.unmodifiableMap(new LinkedHashMap<>(map));
    }
    return value instanceof byte[] key
        ? key.clone()
        : value instanceof List<?> list ? List.copyOf(list) : value;
  }

  /** Parses and stores a value. An empty text unsets an optional setting. */
  void parse(Object[] values, String text) {
    boolean unset = text.isEmpty() && isOptional();
    put(values, unset || parser == null ? null : parser.apply(text));
  }

  /** Returns a new list with a violation for each value that breaks its setting's constraint. */
  static List<Violation> check(Object[] values) {
    var violations = new ArrayList<Violation>();
    for (var setting : ALL) {
      var reason = setting.validate(values);
      if (reason != null) {
        violations.add(new Violation(setting.name, SettingText.of(setting.get(values)), reason));
      }
    }
    return violations;
  }

  private @Nullable String validate(Object[] values) {
    return values[slot] == null ? null : validator.apply(get(values));
  }
}
