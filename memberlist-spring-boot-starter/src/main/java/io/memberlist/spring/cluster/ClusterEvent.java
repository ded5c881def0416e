package io.memberlist.spring.cluster;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an application event type that {@link ClusterEventPublisher} delivers to all members. Only
 * types with this annotation are accepted as events from the network.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface ClusterEvent {

  /** The name that identifies the type on the wire. Must be the same in every application. */
  String value();
}
