package io.memberlist.spring.cluster;

import com.fasterxml.jackson.annotation.JsonIgnore;
import org.springframework.context.ApplicationEvent;

/** Published when this instance becomes the application's coordinator. */
public final class CoordinatorGrantedEvent extends ApplicationEvent {
  private static final long serialVersionUID = 1L;

  /** Creates the event of a coordinator. */
  public CoordinatorGrantedEvent(MemberlistCoordinator source) {
    super(source);
  }

  @JsonIgnore
  @Override
  public Object getSource() {
    return super.getSource();
  }

  /** Returns the bean that tracks the current coordinator. */
  @JsonIgnore
  public MemberlistCoordinator getCoordinator() {
    return (MemberlistCoordinator) getSource();
  }
}
