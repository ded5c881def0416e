package io.memberlist.spring.internal.beans;

import org.springframework.core.PriorityOrdered;

/**
 * A listener of the starter itself. It hears each event before the application's listeners do,
 * because Spring stops delivering an event at the first listener that throws.
 */
public interface OwnListener extends PriorityOrdered {

  @Override
  default int getOrder() {
    return HIGHEST_PRECEDENCE;
  }
}
