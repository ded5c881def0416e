package io.memberlist.spring.internal.events;

import io.memberlist.spring.cluster.ClusterEvents;
import io.memberlist.spring.internal.ApplicationInstances;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;

/**
 * The event settings that are read from the environment, because the constructors of {@link
 * ClusterEvents} have no parameters for them.
 *
 * @param application the application's name, or null outside a context
 * @param sendToOldMembers whether members without channels get events, or null to decide for each
 *     member by whether it seems to be a Spring application
 * @param reactorHooks whether to install the Reactor hooks that track reactive transactions, or
 *     null to decide from the application's beans
 */
public record EventSettings(
    @Nullable String application,
    @Nullable Boolean sendToOldMembers,
    @Nullable Boolean reactorHooks) {

  public static final String SEND_TO_OLD_MEMBERS = "memberlist.cluster-events.send-to-old-members";

  public static EventSettings of(ApplicationEventPublisher publisher) {
    if (!(publisher instanceof ApplicationContext context)) {
      return new EventSettings(null, null, null);
    }
    var environment = context.getEnvironment();
    return new EventSettings(
        ApplicationInstances.nameIn(environment),
        environment.getProperty(SEND_TO_OLD_MEMBERS, Boolean.class),
        environment.getProperty("memberlist.cluster-events.reactor-hooks", Boolean.class));
  }
}
