package io.memberlist.test;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A real node of a cluster under test. */
public final class RealNode implements ClusterNode {

  private final RealCluster cluster;
  private final String name;
  private final Memberlist memberlist;
  private final RecordingDelegate recorder;

  RealNode(RealCluster cluster, Config config, RecordingDelegate recorder) {
    this.cluster = cluster;
    this.name = config.name();
    this.memberlist = Memberlist.of(config);
    this.recorder = recorder;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Memberlist memberlist() {
    return memberlist;
  }

  @Override
  public boolean running() {
    return memberlist.status() != Memberlist.Status.STOPPED;
  }

  /**
   * Returns the address that other nodes can join, as {@code 127.0.0.1:port}.
   *
   * @throws IllegalStateException if the node is not running
   */
  public String address() {
    return memberlist.localNode().addressText();
  }

  @Override
  public void kill() {
    memberlist.shutdown();
  }

  @Override
  public void restart() {
    memberlist.start();
    var others =
        cluster.nodes().stream()
            .filter(other -> other != this && other.running())
            .map(RealNode::address)
            .toList();
    memberlist.join(others);
  }

  @Override
  public EventHistory events() {
    return recorder.events();
  }

  @Override
  public List<byte[]> messages() {
    return recorder.messages();
  }

  @Override
  public List<Throwable> failures() {
    return recorder.failures();
  }

  /** Returns whether the other nodes should list this one as a member. */
  boolean isMember() {
    return memberlist.status() == Memberlist.Status.RUNNING;
  }

  boolean seesExactly(Set<String> names) {
    var members = memberlist.members();
    return members.stream().allMatch(member -> member.state() == NodeState.ALIVE)
        && members.stream().map(Node::name).collect(Collectors.toSet()).equals(names);
  }

  @Override
  public String toString() {
    return name + " " + memberlist.status();
  }
}
