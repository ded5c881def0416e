package io.memberlist.spring.test;

import io.memberlist.spring.internal.node.events.MemberlistEventPublisher;
import io.memberlist.test.VirtualNode;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;

/** A further instance of the application under test, from {@link TestCluster#startInstance}. */
public final class TestInstance {

  private final TestCluster cluster;
  private final VirtualNode node;
  private final ConfigurableApplicationContext context;
  private final @Nullable MemberlistEventPublisher publisher;

  TestInstance(TestCluster cluster, VirtualNode node, ConfigurableApplicationContext context) {
    this.cluster = cluster;
    this.node = node;
    this.context = context;
    publisher = context.getBeanProvider(MemberlistEventPublisher.class).getIfAvailable();
  }

  /** Returns the name of its node, such as {@code instance-2}. */
  public String name() {
    return node.name();
  }

  /**
   * Returns its bean of the given type.
   *
   * @throws IllegalStateException if the instance has been stopped or killed
   */
  public <T> T bean(Class<T> type) {
    return context.getBean(type);
  }

  /** Returns its application context. */
  public ConfigurableApplicationContext context() {
    return context;
  }

  /** Stops it gracefully. Time advances until the others have taken over its jobs and keys. */
  public void stop() {
    close();
    cluster.awaitSettled();
  }

  /**
   * Simulates a crash: it sends nothing more, not even what it had accepted. Time advances until
   * the others have noticed, and have taken over its jobs and keys.
   */
  public void kill() {
    node.kill();
    stop();
  }

  /** Closing waits for the hand-over of jobs and for the last messages, which both take time. */
  void close() {
    try (var unused = cluster.virtual().advanceWhileWaiting()) {
      context.close();
    } catch (Exception e) {
      throw new IllegalStateException(name() + " did not stop", e);
    }
  }

  @Nullable MemberlistEventPublisher publisher() {
    return publisher;
  }

  @Override
  public String toString() {
    return node.toString();
  }
}
