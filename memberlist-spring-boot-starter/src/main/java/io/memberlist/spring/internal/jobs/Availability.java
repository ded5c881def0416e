package io.memberlist.spring.internal.jobs;

import io.memberlist.spring.internal.node.ServiceAnnouncement;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;

/** Tells whether this instance accepts traffic and is in service. */
final class Availability {

  private final @Nullable ApplicationAvailability states;
  private final @Nullable ServiceAnnouncement announcement;
  private final ReadinessState initial;

  /** Looks up the beans of a context. If the context is null, the instance is always ready. */
  Availability(@Nullable ApplicationContext context) {
    // Only SpringApplication reports readiness, so any other context starts out as ready.
    boolean reported =
        context != null
            && context.getBeanNamesForType(ApplicationArguments.class, true, false).length > 0;
    initial = reported ? ReadinessState.REFUSING_TRAFFIC : ReadinessState.ACCEPTING_TRAFFIC;
    states =
        context == null
            ? null
            : context.getBeanProvider(ApplicationAvailability.class).getIfUnique();
    announcement =
        context != null && reported
            ? context.getBeanProvider(ServiceAnnouncement.class).getIfUnique()
            : null;
  }

  /** Returns the readiness without blocking. */
  boolean isReady() {
    return (states == null
            || states.getState(ReadinessState.class, initial) == ReadinessState.ACCEPTING_TRAFFIC)
        && (announcement == null || announcement.isUp());
  }

  /**
   * Returns whether this instance, and so any configured like it, announces its readiness in a tag.
   */
  boolean isAnnounced() {
    return announcement != null;
  }
}
