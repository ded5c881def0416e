package io.memberlist.spring.internal.node.tags;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.NodeMetadataException;
import io.memberlist.OperationTimeoutException;
import io.memberlist.Tags;
import io.memberlist.cluster.Ownership;
import io.memberlist.internal.net.CurrentSeeds;
import io.memberlist.spring.internal.beans.LazyBeans;
import io.memberlist.spring.internal.config.MockedNodes;
import io.memberlist.spring.internal.config.TestMode;
import io.memberlist.spring.internal.instances.ApplicationInstances;
import io.memberlist.spring.internal.instances.ServiceTags;
import io.memberlist.spring.internal.node.access.FeatureNode;
import io.memberlist.spring.internal.node.access.NonWebApplication;
import io.memberlist.spring.internal.node.join.Seeds;
import io.memberlist.spring.request.ClusterRequests;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.util.StringUtils;

/**
 * Makes sure that an application which needs its instances can tell them from other members, and
 * can find them. Once a feature has said that it needs them:
 *
 * <ol>
 *   <li>An application with seeds must have a name.
 *   <li>On a cloud platform, a seed must lead to other instances, or the seeds must be {@code
 *       none}.
 *   <li>If the feature goes by tags, the starter adds its own to the metadata of its node. Metadata
 *       that is no map of tags is refused, and so is an application's own node without those tags.
 * </ol>
 *
 * <p>The first two rules refuse only the first start of a service, where a failure halts the
 * rollout. A later lookup, a restart of the node, a one-off run and a build get a warning, and a
 * test nothing. The starter's node is checked when it starts, so a training run that exits before
 * is not.
 */
public final class Identity implements SmartInitializingSingleton {

  public static final String BEAN_NAME = "memberlistIdentity";

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.join");

  private static final int MAX_BYTES = 512;
  private static final Duration SPREADING = Duration.ofSeconds(5);
  private static final List<String> REQUIRED =
      List.of(ServiceTags.APP, ServiceTags.SINCE, ServiceTags.LIFE);

  // Transient, so that a JSON mapper that reads fields does not reach the encryption keys.
  private final transient ApplicationContext context;
  private final AnnouncedTags tags;
  private final String application;
  private final boolean named;

  /** The starter's node, or null if the application has its own. */
  private transient volatile @Nullable Memberlist node;

  /** The first feature that has needed the instances, and the first that has needed tags too. */
  private volatile @Nullable String neededBy;

  private volatile @Nullable String tagsNeededBy;
  private volatile boolean tagsWanted;

  /** Whether the starter's node has been let start. */
  private volatile boolean started;

  public Identity(ApplicationContext context, AnnouncedTags tags, @Nullable String serviceId) {
    this.context = context;
    this.tags = tags;
    var name =
        Stream.of(serviceId, context.getEnvironment().getProperty("spring.application.name"))
            .filter(StringUtils::hasText)
            .findFirst();
    named = name.isPresent();
    application = name.orElse("application");
    tags.beginLife(application);
  }

  /** Returns the identity of the node that the context uses, which may be its parent's. */
  public static Identity in(ApplicationContext context) {
    var parent = context.getParent();
    return parent != null
            && parent.containsBean(BEAN_NAME)
            && context.getBeanNamesForType(Memberlist.class, true, false).length == 0
        ? in(parent)
        : context.getBean(BEAN_NAME, Identity.class);
  }

  /** Like {@link #in}, but empty in a context without the starter's auto-configuration. */
  public static Optional<Identity> ifIn(@Nullable Object context) {
    return context instanceof ApplicationContext beans && beans.containsBean(BEAN_NAME)
        ? Optional.of(in(beans))
        : Optional.empty();
  }

  /** Returns the application's name, which is read once. */
  public String application() {
    return application;
  }

  /** Notes the features that lazy beans will use, so that a refusal does not wait for them. */
  @Override
  public void afterSingletonsInstantiated() {
    if (context instanceof ConfigurableApplicationContext own
        && context.containsBean(FeatureNode.BEAN_NAME)) {
      if (LazyBeans.inject(own.getBeanFactory(), ClusterRequests.class)) {
        in(context).requireTags("a cluster request", context.getBean(FeatureNode.class).node());
      }
      if (LazyBeans.inject(own.getBeanFactory(), Ownership.class)) {
        in(context).requireInstances("ownership", context.getBean(FeatureNode.class).node());
      }
    }
  }

  public void announcedBy(Memberlist starters) {
    node = starters;
  }

  /**
   * Notes a feature whose instances name their application in their own messages.
   *
   * @param feature for messages, such as "ownership"
   * @throws IdentityException if it cannot work
   */
  public void requireInstances(String feature, Memberlist used) {
    if (neededBy == null && !MockedNodes.isMock(used)) {
      if (node == null || started) {
        checkSettings(feature, used.config());
      }
      neededBy = feature;
    }
  }

  /** Like {@link #requireInstances}, for a feature that finds the instances by their tags. */
  public void requireTags(String feature, Memberlist used) {
    if (tagsNeededBy != null || MockedNodes.isMock(used)) {
      return;
    }
    requireInstances(feature, used);
    boolean runs = used.status() == Memberlist.Status.RUNNING;
    if (node == null) {
      checkOwnNode(feature, used, runs);
      tagsNeededBy = feature;
    } else if (runs) {
      var before = used.localNode().meta();
      boolean changes = withTags(before, feature) != before;
      tagsNeededBy = feature;
      if (changes) {
        spreadTags(used);
      }
    } else {
      tagsNeededBy = feature;
    }
  }

  /** Prepares the starter's node for a feature that may never be used, and so refuses nothing. */
  public void addTagsIfPossible() {
    var starters = node;
    if (!tagsWanted && tagsNeededBy == null) {
      tagsWanted = true;
      if (starters != null
          && starters.status() == Memberlist.Status.RUNNING
          && !ApplicationInstances.isNamed(starters.localNode())) {
        ServiceAnnouncement.broadcast(starters);
      }
    }
  }

  /**
   * Announces the tags, and waits until they have spread. Of two instances that do so at once, at
   * least one then sees the other before it decides anything.
   */
  private static void spreadTags(Memberlist node) {
    try {
      node.updateNode(SPREADING);
    } catch (OperationTimeoutException _) {
      // Gossip goes on.
    }
  }

  /** Tells other applications that this one may evict from the caches that they list. */
  public void listsCaches(Memberlist used) {
    tags.announce(ServiceTags.CACHES, "1");
    ServiceAnnouncement.broadcast(used); // An application's own node may be running already.
  }

  /** Is called before each start of the starter's node. */
  public void beforeStart() {
    var feature = neededBy;
    var starting = node;
    if (feature != null && starting != null) {
      checkSettings(feature, starting.config());
    }
    started = true;
    tags.beginLife(application);
    if (context.getBeanProvider(ServiceAnnouncement.class).getIfUnique() == null) {
      // An instance that is not announced as a service is not up, so that nobody calls it. If it
      // needs no instances, it names its application only for a later election, and if there is
      // room.
      tags.announce(ServiceTags.UP, "0");
      if (tagsNeededBy == null && Tags.encode(tags.all()).length > MAX_BYTES) {
        tags.announce(ServiceTags.LIFE, null);
      }
      if (tagsNeededBy == null
          && (!context.containsBean("memberlistCoordinator")
              || Tags.encode(tags.all()).length > MAX_BYTES)) {
        Stream.concat(REQUIRED.stream(), Stream.of(ServiceTags.UP))
            .forEach(each -> tags.announce(each, null));
      }
    }
  }

  private void checkSettings(String feature, Config config) {
    var environment = context.getEnvironment();
    var platform = CloudPlatform.getActive(environment);
    boolean onPlatform = node != null && platform != null && platform != CloudPlatform.NONE;
    if ((named && !onPlatform) || TestMode.isAnyTest(environment, context.getClassLoader())) {
      return;
    }
    var seeds = context.getBean(Seeds.class);
    boolean inCode =
        config.rejoinSeeds() != null && !(config.rejoinSeeds() instanceof CurrentSeeds);
    if (!named && (inCode || seeds.hasSource())) {
      refuseOrWarn(IdentityException.noName(feature));
    }
    if (platform != null && onPlatform && !inCode && seeds.leadNowhereFrom(config.bindPort())) {
      refuseOrWarn(IdentityException.noSeeds(feature, platform));
    }
  }

  private void refuseOrWarn(IdentityException problem) {
    if (isFirstStart() && isService()) {
      throw problem;
    }
    log.warn("{}", problem.getMessage());
  }

  /** The starter does not see an application's own node start, so it goes by the context then. */
  private boolean isFirstStart() {
    return node != null ? !started : !(context instanceof Lifecycle own && own.isRunning());
  }

  /** Build servers set the variable CI. A wrong guess only lets the application start. */
  private boolean isService() {
    return !Boolean.parseBoolean(context.getEnvironment().getProperty("CI"))
        && context.getBeanProvider(NonWebApplication.class).stream()
            .noneMatch(NonWebApplication::isOneOff);
  }

  private void checkOwnNode(String feature, Memberlist own, boolean runs) {
    var delegate = own.config().delegate();
    var meta =
        runs ? own.localNode().meta() : delegate == null ? null : delegate.nodeMeta(MAX_BYTES);
    boolean announces =
        meta != null && Tags.isTagMap(meta) && Tags.decode(meta).keySet().containsAll(REQUIRED);
    if (!announces && !TestMode.isAnyTest(context.getEnvironment(), context.getClassLoader())) {
      throw IdentityException.noTags(feature);
    }
  }

  /** Returns the metadata to announce in place of the application's. */
  public byte[] complete(byte[] meta) {
    var feature = tagsNeededBy;
    if (feature != null) {
      return withTags(meta, feature);
    }
    try {
      return tagsWanted ? withTags(meta, "") : meta;
    } catch (IdentityException | NodeMetadataException _) {
      return meta; // The feature is refused if it is ever used.
    }
  }

  /** Returns the same array if no tag is missing. */
  private byte[] withTags(byte[] meta, String feature) {
    if (meta.length > 0 && !Tags.isTagMap(meta)) {
      throw IdentityException.noTagMap(feature);
    }
    var own = Tags.decode(meta);
    var all = new LinkedHashMap<>(tags.identity());
    if (!all.keySet().containsAll(REQUIRED)) {
      throw IdentityException.noRoom(feature);
    }
    all.putAll(own);
    return all.size() == own.size() ? meta : AnnouncedTags.encode(all, MAX_BYTES);
  }
}
