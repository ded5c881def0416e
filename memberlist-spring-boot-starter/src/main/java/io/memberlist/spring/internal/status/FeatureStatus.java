package io.memberlist.spring.internal.status;

import io.memberlist.Problem;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * The state of one feature on this instance, for health, the endpoint and the live page. A feature
 * contributes by registering a singleton of this type. The methods may be called on any thread and
 * must not block. Their results are sent to other instances, so they must not contain secrets,
 * payloads or exception messages.
 */
public interface FeatureStatus {

  /**
   * Returns the existing status beans. Creates none, because reading the status must not enable a
   * feature.
   */
  static List<FeatureStatus> ofAll(ConfigurableListableBeanFactory beans) {
    return Arrays.stream(beans.getBeanNamesForType(FeatureStatus.class, false, false))
        .filter(beans::containsSingleton)
        .map(name -> beans.getBean(name, FeatureStatus.class))
        .toList();
  }

  /** Returns the problems of all features. */
  static List<Problem> problemsOfAll(ConfigurableListableBeanFactory beans) {
    return ofAll(beans).stream().flatMap(feature -> feature.problems().stream()).toList();
  }

  default List<Problem> problems() {
    return List.of();
  }

  /** Returns the jobs that this instance schedules or has heard of from others. */
  default List<JobStatus> jobs() {
    return List.of();
  }

  /** Returns how far the listeners of cluster events are behind. */
  default Optional<EventBacklog> eventBacklog() {
    return Optional.empty();
  }

  /** Returns how many events and evictions this instance has published. */
  default long published() {
    return 0;
  }

  /** Tells the feature that the instance stops before its join, so that it has reached nobody. */
  default void neverJoined() {}

  /** Returns the caches whose evictions are shared. */
  default List<CacheStatus> sharedCaches() {
    return List.of();
  }

  /** Returns the settings that should match on all instances, by property name. */
  default Map<String, String> settings() {
    return Map.of();
  }
}
