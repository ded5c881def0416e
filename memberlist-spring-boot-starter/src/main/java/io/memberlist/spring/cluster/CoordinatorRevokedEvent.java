package io.memberlist.spring.cluster;

import org.springframework.context.ApplicationEvent;

/** Published when this instance stops being the application's coordinator. */
public final class CoordinatorRevokedEvent extends ApplicationEvent {
  private static final long serialVersionUID = 1L;

  CoordinatorRevokedEvent(MemberlistCoordinator source) {
    super(source);
  }

  /** Returns the bean that tracks the current coordinator. */
  public MemberlistCoordinator getCoordinator() {
    return (MemberlistCoordinator) getSource();
  }
}
