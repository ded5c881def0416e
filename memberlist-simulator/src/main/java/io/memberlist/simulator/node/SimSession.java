package io.memberlist.simulator.node;

import io.memberlist.Problem;
import io.memberlist.internal.node.LocalNode;
import io.memberlist.internal.node.Session;
import io.memberlist.internal.node.Session.Failure;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** One run of a simulated node, from start to shutdown, driven through its {@code Memberlist}. */
final class SimSession implements Session {

  private final SimNode node;
  private final World world;
  private final SimRuntime runtime;

  SimSession(SimNode node, World world, SimRuntime runtime) {
    this.node = node;
    this.world = world;
    this.runtime = runtime;
  }

  @Override
  public LocalNode localNode() {
    return runtime.localNode();
  }

  @Override
  public void start() {
    world.lock();
    try {
      runtime.await(node.startRuntime(runtime), Long.MAX_VALUE, "start");
    } catch (TimeoutException e) {
      throw new IllegalStateException(e); // there is no limit
    } catch (RuntimeException | Error e) {
      shutdown();
      throw e;
    } finally {
      world.unlock();
    }
  }

  /** Does nothing, because shutting the process down also ends its start. */
  @Override
  public void abortStart(RuntimeException why) {}

  @Override
  public void shutdown() {
    world.lock();
    try {
      if (runtime.running()) {
        node.kill();
        runtime.drainDeliveries();
      }
    } finally {
      world.unlock();
    }
  }

  @Override
  public boolean isClosing() {
    return !runtime.running();
  }

  /** The thread that advances the clock must not wait for another thread that needs the clock. */
  @Override
  public boolean ownsCurrentThread() {
    return world.isLockedByCaller();
  }

  @Override
  public void fail(Throwable cause) {
    world.clock().after(Duration.ZERO, this::shutdown);
  }

  @Override
  public List<Problem> problems() {
    return localNode().problems();
  }

  @Override
  public boolean hasFailed() {
    return !runtime.running();
  }

  @Override
  public @Nullable Failure failure() {
    return null;
  }
}
