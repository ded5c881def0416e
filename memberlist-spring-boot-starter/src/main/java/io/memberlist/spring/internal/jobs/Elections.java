package io.memberlist.spring.internal.jobs;

import io.memberlist.cluster.Coordinator;
import io.memberlist.spring.autoconfigure.announce.ServiceAnnouncement;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;

/** Fits an election into the application whose publisher a coordinator was given. */
public final class Elections {

  private static final int MOST_PER_NODE = 16;

  private Elections() {}

  /** Enters the election, and retires from it as soon as the application's scheduler ends. */
  public static Coordinator enter(
      Coordinator.Builder builder, ApplicationEventPublisher publisher) {
    var election = build(builder);
    if (publisher instanceof ConfigurableApplicationContext context) {
      context.addApplicationListener(new Retirement(context, election));
    }
    return election;
  }

  /** A further coordinator of a node has settings of its own, so it gets its own election. */
  private static Coordinator build(Coordinator.Builder builder) {
    for (int next = 2; ; next++) {
      try {
        return builder.build();
      } catch (IllegalStateException taken) {
        if (next > MOST_PER_NODE) {
          throw taken;
        }
        builder.name(Integer.toString(next));
      }
    }
  }

  /** It is added last, so the application's own listeners of the event still have the role. */
  private record Retirement(ApplicationContext context, Coordinator election)
      implements ApplicationListener<ContextClosedEvent> {

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
      if (event.getApplicationContext() == context) {
        var unused = election.handOver(); // The coordinator's stop phase waits for it.
      }
    }
  }

  /** Returns whether older versions announce a blank application with this one's settings. */
  public static boolean wasNamedBlank(ApplicationEventPublisher publisher) {
    if (!(publisher instanceof ConfigurableApplicationContext context) || !context.isActive()) {
      return false;
    }
    var environment = context.getEnvironment();
    var name = environment.getProperty("spring.application.name", "application");
    return environment.getProperty("memberlist.discovery.service-id", name).isBlank()
        && context.getBeanNamesForType(ServiceAnnouncement.class, true, false).length == 0;
  }
}
