package io.memberlist.cli.table;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.memberlist.Keyring;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.cli.AccessOptions;
import io.memberlist.internal.codec.CodecSettings;
import io.memberlist.internal.codec.NonceSource;
import io.memberlist.internal.codec.StreamCodec;
import io.memberlist.internal.guard.CleanThreads;
import io.memberlist.internal.net.NameServerException;
import io.memberlist.internal.net.Resolver;
import io.memberlist.internal.net.Seed;
import io.memberlist.internal.net.SeedResolver;
import io.memberlist.internal.text.SettingText;
import io.memberlist.internal.wire.CodecRefusal;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.MalformedMessageException.Reason;
import io.memberlist.internal.wire.MessageType;
import io.memberlist.internal.wire.PushNodeState;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the member table through a push/pull state exchange. It sends an empty table, so the
 * cluster sees no member join or leave.
 */
final class ExchangeSource implements Source {

  private static final int DEFAULT_PORT = 7946;
  private static final int VERSIONS = 6;

  /** How long to wait for one address before also trying the next. */
  private static final long HEAD_START_MILLIS = 300;

  private final List<String> seeds;
  private final SeedResolver resolver;
  private final AccessOptions access;
  private volatile CodecSettings settings;
  private final Duration timeout;

  /**
   * Creates a source for one or more seed addresses, of which the first to answer is used.
   *
   * @throws IllegalArgumentException if an address or key is invalid
   */
  ExchangeSource(String text, AccessOptions access, Duration timeout, Resolver names) {
    seeds = SettingText.seeds(List.of(text));
    if (seeds.isEmpty()) {
      throw new IllegalArgumentException("--join is empty: expected HOST:PORT of a member");
    }
    seeds.forEach(SettingText::checkSeed);
    resolver = new SeedResolver(names, DEFAULT_PORT);
    this.timeout = timeout;
    this.access = access;
    this.settings = settings(access.label(), access.keyring());
  }

  private static CodecSettings settings(String label, Keyring keyring) {
    boolean encrypted = keyring.size() > 0;
    return new CodecSettings(label, false, keyring, encrypted, encrypted, true, 1);
  }

  @Override
  public List<Node> read() throws IOException {
    var failures = new String[seeds.size()];
    var attempts = new ArrayList<Callable<List<Node>>>();
    for (int i = 0; i < failures.length; i++) {
      int at = i;
      attempts.add(() -> {
        try {
          return read(seeds.get(at));
        } catch (IOException | MalformedMessageException e) {
          failures[at] = name(seeds.get(at)) + ": " + reason(e);
          throw e;
        }
      });
    }
    try {
      return first(attempts);
    } catch (IOException | MalformedMessageException e) {
      throw new IOException("could not read the members from " + String.join("; ", failures), e);
    }
  }

  /**
   * Returns the first successful result. The next attempt starts only when one fails or is slow, so
   * repeated polls normally read the same member, and an unreachable one does not block the others.
   */
  private static <T> T first(List<Callable<T>> attempts) throws IOException {
    var threads =
        Executors.newCachedThreadPool(CleanThreads.withCurrentLoader().named("memberlist-ask"));
    try {
      var ended = new ExecutorCompletionService<T>(threads);
      Throwable failure = null;
      int running = 0;
      for (int next = 0; next < attempts.size() || running > 0; ) {
        if (next < attempts.size()) {
          ended.submit(attempts.get(next++));
          running++;
        }
        var done =
            next < attempts.size() ? ended.poll(HEAD_START_MILLIS, MILLISECONDS) : ended.take();
        if (done != null) {
          running--;
          try {
            return done.get();
          } catch (ExecutionException e) {
            failure = failure == null || !isUnreachable(e.getCause()) ? e.getCause() : failure;
          }
        }
      }
      if (failure instanceof RuntimeException unchecked) {
        throw unchecked;
      }
      throw failure instanceof IOException io ? io : new IOException(failure);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for an answer");
    } finally {
      threads.shutdownNow();
    }
  }

  /**
   * Returns whether the failure is a connect error or timeout. Other failures are more informative,
   * so they are reported in preference.
   */
  private static boolean isUnreachable(@Nullable Throwable failure) {
    return failure instanceof ConnectException || failure instanceof SocketTimeoutException;
  }

  private static String name(String text) {
    var seed = Seed.parse(text, DEFAULT_PORT);
    var host = seed.host();
    return seed.service()
        ? host
        : (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + seed.port();
  }

  /**
   * Reads from one seed. If the exchange is rejected and a key could be either base64 or raw text,
   * retries with the other decoding.
   */
  private List<Node> read(String seed) throws IOException {
    try {
      return read(seed, settings);
    } catch (MalformedMessageException | EOFException | SocketException e) {
      var other = access.otherKeyring();
      if (other == null || e instanceof ConnectException) {
        throw e;
      }
      var otherSettings = settings(access.label(), other);
      var nodes = read(seed, otherSettings);
      settings = otherSettings;
      return nodes;
    }
  }

  /** Tries the seed's resolved addresses until one answers, because some may be down. */
  private List<Node> read(String seed, CodecSettings with) throws IOException {
    var attempts = new ArrayList<Callable<List<Node>>>();
    for (var target : resolver.resolve(seed)) {
      attempts.add(() -> read(target.address(), with));
    }
    return first(attempts);
  }

  private List<Node> read(InetSocketAddress address, CodecSettings with) throws IOException {
    var codec = new StreamCodec(() -> with, NonceSource.secure(), size -> {});
    try (var socket = new Socket(Proxy.NO_PROXY)) {
      connect(socket, address, timeout.toMillis());
      var out = socket.getOutputStream();
      out.write(codec.labelHeader());
      out.write(codec.encodePushPull(false, List.of(), null));
      out.flush();
      return answer(codec, new DeadlineInput(socket, timeout));
    }
  }

  /** Connects, and converts socket errors such as a missing route to {@link ConnectException}. */
  private static void connect(Socket socket, InetSocketAddress address, long millis)
      throws IOException {
    try {
      socket.connect(address, (int) Math.min(millis, Integer.MAX_VALUE));
    } catch (SocketException e) {
      var failure = new ConnectException(e.getMessage());
      failure.initCause(e);
      throw failure;
    }
  }

  private String reason(Exception e) {
    if (e instanceof UnknownHostException unknown) {
      return NameServerException.reason(unknown);
    }
    if (e instanceof SocketTimeoutException) {
      return "no answer within " + timeout.toMillis() + " ms; try a longer --timeout";
    }
    if (e instanceof ConnectException) {
      return e.getMessage() + "; is a node running there, and is the port open for TCP?";
    }
    boolean closed =
        e instanceof MalformedMessageException refused
            && refused.refusal() == CodecRefusal.END_OF_STREAM;
    if (closed || e instanceof EOFException || e instanceof SocketException) {
      return "it closed the connection without an answer; does it use a different --label or"
          + " --key?";
    }
    boolean encrypted =
        e instanceof MalformedMessageException refused && refused.reason() == Reason.DECRYPT;
    return e.getMessage() + (encrypted ? "; --key must be a key of the cluster" : "");
  }

  private static List<Node> answer(StreamCodec codec, DeadlineInput in) throws IOException {
    var frame = codec.readAnswer(in);
    return switch (frame.type()) {
      case MessageType.PUSH_PULL ->
          frame.readPushPull().nodes().stream()
              .filter(ExchangeSource::usable)
              .map(ExchangeSource::node)
              .toList();
      case MessageType.ERROR -> throw new IOException("it refused: " + frame.readError());
      default -> throw new IOException("the answer is not memberlist's; is this the right port?");
    };
  }

  private static boolean usable(PushNodeState peer) {
    boolean state = peer.state() >= 0 && peer.state() < NodeState.values().length;
    return state && peer.address().usable();
  }

  private static Node node(PushNodeState peer) {
    return new Node(
        peer.name(),
        peer.address().ip(),
        peer.address().port(),
        peer.meta() == null ? new byte[0] : peer.meta(),
        NodeState.values()[(int) peer.state()],
        Integer.toUnsignedLong(peer.incarnation()),
        Instant.EPOCH,
        versions(peer.versions()),
        null);
  }

  /** Parses the protocol versions; fewer than six bytes mean that they are unknown. */
  private static Node.Versions versions(byte[] v) {
    return v.length < VERSIONS
        ? Node.Versions.NONE
        : new Node.Versions(v[0] & 255, v[1] & 255, v[2] & 255, v[3] & 255, v[4] & 255, v[5] & 255);
  }
}
