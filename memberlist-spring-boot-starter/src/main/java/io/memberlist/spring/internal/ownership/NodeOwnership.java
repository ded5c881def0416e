package io.memberlist.spring.internal.ownership;

import io.memberlist.Memberlist;
import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.cluster.Owners;
import io.memberlist.cluster.Ownership;
import io.memberlist.cluster.OwnershipChange;
import io.memberlist.cluster.internal.ownership.DefaultOwnership;
import io.memberlist.spring.cluster.OwnershipChangedEvent;
import io.memberlist.spring.internal.config.PropertyBinder;
import io.memberlist.spring.internal.instances.ApplicationInstances;
import io.memberlist.spring.internal.instances.SoleInstance;
import io.memberlist.spring.internal.node.access.FeatureNode;
import io.memberlist.spring.internal.node.access.NodeUser;
import io.memberlist.spring.internal.node.join.Seeds;
import io.memberlist.spring.internal.node.tags.Identity;
import io.memberlist.spring.internal.node.tags.InstanceState;
import io.memberlist.spring.internal.telemetry.FeatureMeters;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.util.ClassUtils;

/**
 * Holds the node's single {@link Ownership}. This instance owns no keys until {@link #takePart} is
 * called, so an application can look up owners, as its load balancer does, without becoming one.
 */
public final class NodeOwnership implements NodeUser, AutoCloseable {

  static final String BEAN_NAME = "memberlistNodeOwnership";

  private final Memberlist node;
  private final ConfigurableApplicationContext context;
  private final InstanceState state;
  private final String application;
  private final Duration takeoverDelay;
  private final @Nullable SoleInstance sole;
  private final ShardObserver observer;
  private final ManagedOwnership ownership;
  private volatile @Nullable OwnerReadiness readiness;
  private volatile boolean listening = true;
  private @Nullable FeatureMeters meters;

  NodeOwnership(FeatureNode features, InstanceState state, ConfigurableApplicationContext context) {
    var properties =
        PropertyBinder.of(context.getBeanFactory(), context.getEnvironment())
            .bindOrCreate("memberlist.ownership", MemberlistOwnershipProperties.class);
    properties.check();
    node = features.node();
    this.context = context;
    takeoverDelay = properties.getTakeoverDelay();
    application = Identity.in(context).application();
    this.state = state;
    sole = features.startable().map(_ -> SoleInstance.in(context.getEnvironment())).orElse(null);
    observer = context.getBeanProvider(ShardObserver.class).getIfUnique(() -> _ -> {});
    ownership =
        builderFor(node)
            .takeoverDelay(sole != null ? Duration.ZERO : takeoverDelay)
            .minMembers(sole != null ? 1 : properties.getMinMembers())
            .listener(this::publish)
            .build();
  }

  /** Returns the bean, and creates it if necessary. */
  public static NodeOwnership in(BeanFactory beans) {
    return beans.getBean(BEAN_NAME, NodeOwnership.class);
  }

  /** Returns the bean, without creating it, if {@link #takePart} has been called. */
  public static Optional<NodeOwnership> ifTakingPart(SingletonBeanRegistry beans) {
    return beans.containsSingleton(BEAN_NAME)
            && beans.getSingleton(BEAN_NAME) instanceof NodeOwnership bean
            && bean.readiness != null
        ? Optional.of(bean)
        : Optional.empty();
  }

  /** Returns the ownership, without creating it, if this instance takes a share of the keys. */
  public static Optional<ManagedOwnership> ownershipIn(SingletonBeanRegistry beans) {
    return ifTakingPart(beans).map(NodeOwnership::ownership);
  }

  /** Returns a builder for an instance of this application on the given node. */
  public ManagedOwnership.Builder builderFor(Memberlist member) {
    return Ownership.builder(member, application)
        .takeoverDelay(takeoverDelay)
        .candidates(ApplicationInstances::mayRun);
  }

  /** Makes this instance take a share of the keys whenever it is ready. */
  synchronized Ownership takePart() {
    var following = readiness;
    if (following == null) {
      Identity.in(context).requireInstances("ownership", node);
      boolean hasSeeds = context.getBean(Seeds.class).any();
      following = new OwnerReadiness(node, ownership, state, hasSeeds, sole != null, context);
      context.addApplicationListener(following);
      following.follow();
      readiness = following;
      if (ClassUtils.isPresent(
          "io.micrometer.core.instrument.MeterRegistry", getClass().getClassLoader())) {
        meters = OwnershipMeters.register(ownership, context);
      }
    }
    return sole == null ? ownership : whileAlone(sole, following);
  }

  private Ownership whileAlone(SoleInstance instance, OwnerReadiness following) {
    return new SoleOwnership(
        ownership, node, () -> following.isWilling() && instance.isAlone(node));
  }

  /** Puts {@link FirstRuns} around the scheduler, if this instance takes a share of the keys. */
  static void wrapScheduler(SingletonBeanRegistry beans, ScheduledTaskRegistrar tasks) {
    var scheduler = tasks.getScheduler();
    if (scheduler != null) {
      ifTakingPart(beans)
          .map(bean -> (DefaultOwnership) bean.ownership)
          .ifPresent(keys -> tasks.setTaskScheduler(new FirstRuns(scheduler, keys::onEarlyCall)));
    }
  }

  /** Returns the key owners of any application, without making this instance own keys. */
  public Owners ownersOf(String name) {
    return ownership.of(name);
  }

  public ManagedOwnership ownership() {
    return ownership;
  }

  public Duration takeoverDelay() {
    return takeoverDelay;
  }

  private void publish(OwnershipChange change) {
    if (readiness != null && listening) {
      observer.changed(ownership.allShards());
      context.publishEvent(new OwnershipChangedEvent(ownership, change));
    }
  }

  @Override
  public void beforeDestruction(Duration timeout) {
    listening = false;
  }

  @Override
  public synchronized void close() {
    var following = readiness;
    if (following != null) {
      following.close();
    }
    if (meters != null) {
      meters.remove();
    }
    ownership.close();
  }
}
