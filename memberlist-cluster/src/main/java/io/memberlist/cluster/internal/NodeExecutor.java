package io.memberlist.cluster.internal;

import io.memberlist.Memberlist;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.NodeWatcher;
import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * Runs tasks one at a time on a worker of a node, and times them on its clock, which is virtual in
 * a simulation. Tasks may block, and are dropped when the node stops.
 *
 * <p>It is the half of a {@link Channel} that has nothing to do with messages. It is built on one,
 * because a decorator of the node passes channels through.
 */
public final class NodeExecutor implements Executor, AutoCloseable {

  private final Channel channel;

  private NodeExecutor(Channel channel) {
    this.channel = channel;
  }

  /**
   * Opens an executor, which stays open across restarts of the node.
   *
   * @throws IllegalStateException if an executor or a channel of that name is open
   */
  public static NodeExecutor open(Memberlist node, String name) {
    return new NodeExecutor(node.channel(name, ChannelHandler.NONE));
  }

  @Override
  public void execute(Runnable task) {
    channel.execute(task);
  }

  /** Runs a task after a delay. */
  public Channel.Timer schedule(Duration delay, Runnable task) {
    return channel.schedule(delay, task);
  }

  /** Sets the watcher of the node, which is called in turn with the tasks. */
  public void watch(NodeWatcher watcher) {
    channel.watch(watcher);
  }

  /** Returns whether the executor is open and its node is started. */
  public boolean isRunning() {
    return channel.isRunning();
  }

  /** Returns the node's monotonic time, like {@link Channel#nanoTime}. */
  public long nanoTime() {
    return channel.nanoTime();
  }

  @Override
  public void close() {
    channel.close();
  }
}
