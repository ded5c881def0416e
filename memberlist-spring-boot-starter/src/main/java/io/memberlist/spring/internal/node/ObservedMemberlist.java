package io.memberlist.spring.internal.node;

import io.memberlist.Config;
import io.memberlist.JoinResult;
import io.memberlist.Keyring;
import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeDetails;
import io.memberlist.Problem;
import io.memberlist.QueueSizes;
import io.memberlist.TrafficObserver;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.metrics.Statistics;
import io.memberlist.spring.internal.node.join.JoinBoard;
import io.memberlist.spring.observation.JoinObservation;
import io.memberlist.spring.observation.LeaveObservation;
import io.memberlist.spring.observation.MemberlistObservation;
import io.memberlist.spring.observation.SendObservation;
import io.memberlist.transport.Address;
import io.memberlist.transport.AdvertisedAddress;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.util.function.SingletonSupplier;

/** A decorator that observes joins, leaves and reliable sends, and delegates everything else. */
final class ObservedMemberlist implements Memberlist {

  /**
   * The conventions to use. Null selects the registry's global convention, or else the default.
   *
   * @param join the convention for join attempts
   * @param leave the convention for leaves
   * @param send the convention for reliable sends
   */
  private record Conventions(
      JoinObservation.@Nullable Convention join,
      LeaveObservation.@Nullable Convention leave,
      SendObservation.@Nullable Convention send) {

    static Conventions in(BeanFactory beans) {
      return new Conventions(
          beans.getBeanProvider(JoinObservation.Convention.class).getIfAvailable(),
          beans.getBeanProvider(LeaveObservation.Convention.class).getIfAvailable(),
          beans.getBeanProvider(SendObservation.Convention.class).getIfAvailable());
    }
  }

  private final Memberlist target;
  private final ObjectProvider<ObservationRegistry> registry;
  private final Supplier<Conventions> conventions;
  private final JoinBoard board;

  /** Creates a decorator that looks up the registry and the conventions when it first observes. */
  ObservedMemberlist(
      Memberlist target,
      ObjectProvider<ObservationRegistry> registry,
      BeanFactory beans,
      JoinBoard board) {
    this.target = target;
    this.registry = registry;
    this.conventions = SingletonSupplier.of(() -> Conventions.in(beans));
    this.board = board;
  }

  @Override
  public JoinResult join(Collection<String> seeds) {
    return join().observe(() -> target.join(seeds));
  }

  @Override
  public JoinResult join(Collection<String> seeds, Duration deadline) {
    return join().observe(() -> target.join(seeds, deadline));
  }

  private Observation join() {
    return MemberlistObservation.JOIN.observation(
        conventions.get().join,
        JoinObservation.DEFAULT_CONVENTION,
        () -> new JoinObservation.Context(board.status().attempts() + 1),
        registry.getObject());
  }

  @Override
  public void leave(Duration timeout) {
    MemberlistObservation.LEAVE
        .observation(
            conventions.get().leave,
            LeaveObservation.DEFAULT_CONVENTION,
            LeaveObservation.Context::new,
            registry.getObject())
        .observe(() -> target.leave(timeout));
  }

  @Override
  public void sendReliable(Node to, byte[] message) {
    MemberlistObservation.SEND
        .observation(
            conventions.get().send,
            SendObservation.DEFAULT_CONVENTION,
            () -> new SendObservation.Context(to.name()),
            registry.getObject())
        .observe(() -> target.sendReliable(to, message));
  }

  @Override
  public void start() {
    target.start();
  }

  @Override
  public Optional<Throwable> failure() {
    return target.failure();
  }

  @Override
  public List<Problem> problems() {
    return target.problems();
  }

  @Override
  public Status status() {
    return target.status();
  }

  @Override
  public void updateNode(Duration timeout) {
    target.updateNode(timeout);
  }

  @Override
  public List<Node> members() {
    return target.members();
  }

  @Override
  public long membershipVersion() {
    return target.membershipVersion();
  }

  @Override
  public List<Node> allNodes() {
    return target.allNodes();
  }

  @Override
  public List<Node> missing() {
    return target.missing();
  }

  @Override
  public int numMembers() {
    return target.numMembers();
  }

  @Override
  public Optional<Node> node(String name) {
    return target.node(name);
  }

  @Override
  public Node localNode() {
    return target.localNode();
  }

  @Override
  public AdvertisedAddress advertisedAddress() {
    return target.advertisedAddress();
  }

  @Override
  public Optional<NodeDetails> details(String name) {
    return target.details(name);
  }

  @Override
  public int healthScore() {
    return target.healthScore();
  }

  @Override
  public Config config() {
    return target.config();
  }

  @Override
  public Statistics statistics() {
    return target.statistics();
  }

  @Override
  public void observe(@Nullable TrafficObserver observer) {
    target.observe(observer);
  }

  @Override
  public QueueSizes queues() {
    return target.queues();
  }

  @Override
  public Optional<Keyring> keyring() {
    return target.keyring();
  }

  @Override
  public Channel channel(String name, ChannelHandler handler) {
    return target.channel(name, handler);
  }

  @Override
  public void sendBestEffort(Node to, byte[] message) {
    target.sendBestEffort(to, message);
  }

  @Override
  public void sendToAddress(Address to, byte[] message) {
    target.sendToAddress(to, message);
  }

  @Override
  public Duration ping(String nodeName, InetSocketAddress address) {
    return target.ping(nodeName, address);
  }

  @Override
  public void verify(boolean incoming, boolean outgoing) {
    target.verify(incoming, outgoing);
  }

  @Override
  public void sync() {
    target.sync();
  }

  @Override
  public boolean forget(String name) {
    return target.forget(name);
  }

  @Override
  public void shutdown() {
    target.shutdown();
  }
}
