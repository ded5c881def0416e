package io.memberlist.spring.internal.status;

import io.memberlist.Problem;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * The state of one feature on this instance, for health, the endpoint and the live page. A feature
 * takes part with a singleton of this type. The methods are called on any thread and must not
 * block. Their answers go to other instances, so they hold no secret, payload or message of an
 * exception.
 */
public interface FeatureStatus {

  /** Returns those that exist. It creates none, because a look must not switch a feature on. */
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

  /** Returns the jobs that this instance has or has heard of. */
  default List<JobStatus> jobs() {
    return List.of();
  }

  /** Returns how far the listeners of cluster events are behind. */
  default Optional<EventBacklog> eventBacklog() {
    return Optional.empty();
  }

  /** Returns the caches whose evictions are shared. */
  default List<CacheStatus> sharedCaches() {
    return List.of();
  }

  /** Returns the settings that should be alike on all instances, by the name of the property. */
  default Map<String, String> settings() {
    return Map.of();
  }
}
