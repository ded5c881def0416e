package io.memberlist.spring.internal.events;

import io.memberlist.spring.cluster.ClusterEvent;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.util.ClassUtils;

/**
 * The registry of event types that may be read from the network, keyed by wire name. A peer cannot
 * make this instance read any other type as an event, because events are never identified by class
 * name.
 */
public final class ClusterEventTypes {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private final Map<String, Class<?>> byName = new ConcurrentHashMap<>();
  private final @Nullable Search search;
  private @Nullable HeardTypes heard;
  private boolean scanned;

  /**
   * Creates a registry of exactly the given types.
   *
   * @throws IllegalStateException if two have the same name
   */
  public ClusterEventTypes(Collection<Class<?>> types) {
    this(types, null);
  }

  private ClusterEventTypes(Collection<Class<?>> types, @Nullable Search search) {
    this.search = search;
    types.forEach(this::add);
  }

  /**
   * Creates a registry from class names that were discovered at build time.
   *
   * @throws IllegalArgumentException if one of them does not exist
   */
  public static ClusterEventTypes named(@Nullable ClassLoader classLoader, String... classNames) {
    return new ClusterEventTypes(
        Arrays.stream(classNames)
            .<Class<?>>map(name -> ClassUtils.resolveClassName(name, classLoader))
            .toList());
  }

  /** Creates a registry of all types annotated with {@link ClusterEvent} in the given packages. */
  static ClusterEventTypes in(Collection<String> packages, @Nullable ClassLoader classLoader) {
    var scanner = new ClassPathScanningCandidateComponentProvider(false);
    scanner.setResourceLoader(new DefaultResourceLoader(classLoader));
    scanner.addIncludeFilter(new AnnotationTypeFilter(ClusterEvent.class, false));
    return named(
        classLoader,
        packages.stream()
            .flatMap(name -> scanner.findCandidateComponents(name).stream())
            .map(found -> String.valueOf(found.getBeanClassName()))
            .toArray(String[]::new));
  }

  /**
   * Creates a registry of the types that listeners accept, in any package. They are searched for
   * only when first needed.
   *
   * @param beans the application context or its bean factory
   * @param classLoader the application's class loader
   * @param packages the packages to scan if a listener accepts a type that may have subtypes, such
   *     as {@code Object}
   * @param only whether to exclude types outside those packages
   */
  static ClusterEventTypes heardIn(
      BeanFactory beans, @Nullable ClassLoader classLoader, List<String> packages, boolean only) {
    return new ClusterEventTypes(
        List.of(), new Search(beans, classLoader, List.copyOf(packages), only));
  }

  private void add(Class<?> type) {
    var name = nameOf(type);
    var other = byName.putIfAbsent(name, type);
    if (other != null && other != type) {
      throw new IllegalStateException(
          "cluster event '%s' is declared twice: by %s and by %s. Give each its own name, or use only one of them"
              .formatted(name, other.getName(), type.getName()));
    }
  }

  /**
   * Registers a type that this instance publishes, because other members may send it too. Does
   * nothing if the registry has a fixed set of types, or excludes the type's package.
   *
   * @throws IllegalStateException if another type has the same name
   */
  void published(Class<?> type) {
    if (search != null && search.allows(type)) {
      add(type);
    }
  }

  /**
   * Throws if listeners accept two types with one name, because only one of them would be read. A
   * fixed set of types has been checked when it was made.
   */
  void refuseNamesakes(HeardTypes listeners) {
    if (search != null) {
      var unused =
          new ClusterEventTypes(listeners.types().stream().filter(search::allows).toList());
    }
  }

  /** Returns the type with the given wire name, if there is one. */
  Optional<Class<?>> named(String name) {
    if (!byName.containsKey(name)) {
      search(name);
    }
    return Optional.ofNullable(byName.get(name));
  }

  /**
   * Returns the types known so far. Unlike {@link #all}, this scans the packages only if a listener
   * accepts a type that may have subtypes, such as {@code Object}.
   */
  public Stream<Class<?>> known() {
    search("");
    return byName.values().stream();
  }

  /**
   * Searches for the type with this name, or for all types if it is null. The packages are scanned
   * at most once, and the listeners are inspected again only if their number has changed.
   */
  private synchronized void search(@Nullable String name) {
    if (search == null) {
      return;
    }
    if (heard == null || heard.isOutdated()) {
      heard = new HeardTypes(search.beans);
      heard.types().stream().filter(search::allows).forEach(this::addOrWarn);
    }
    if (!scanned && (name == null || heard.open() && !byName.containsKey(name))) {
      scanned = true;
      in(search.packages, search.classes).byName.values().forEach(this::addOrWarn);
    }
  }

  /**
   * Adds a type, or logs why it is invalid. This may run while receiving an event, where no caller
   * could handle an exception.
   */
  private void addOrWarn(Class<?> type) {
    try {
      add(type);
    } catch (IllegalStateException | IllegalArgumentException e) {
      log.warn("Ignoring cluster event type {}: {}", type.getName(), e.getMessage());
    }
  }

  /**
   * Returns the name that identifies an event type on the wire.
   *
   * @throws IllegalArgumentException if the type has no {@link ClusterEvent} with a name
   */
  static String nameOf(Class<?> type) {
    var annotation = type.getAnnotation(ClusterEvent.class);
    if (annotation == null || annotation.value().isBlank()) {
      throw new IllegalArgumentException(
          type.getName() + " is not a cluster event: it needs @ClusterEvent with a name");
    }
    return annotation.value();
  }

  /** Returns all types in no particular order, including scanned types that have no listener. */
  public Collection<Class<?>> all() {
    search(null);
    return List.copyOf(byName.values());
  }

  /** The beans and packages to search for further event types. */
  private record Search(
      BeanFactory beans, @Nullable ClassLoader classes, List<String> packages, boolean only) {

    boolean allows(Class<?> type) {
      return !only || packages.stream().anyMatch(each -> type.getName().startsWith(each + "."));
    }
  }
}
