package io.memberlist.spring.cluster;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Skips calls to the annotated method unless this instance is the application's coordinator. Meant
 * for {@code @Scheduled} methods. Best effort, not a lock; see {@link MemberlistCoordinator}.
 *
 * <p>The method must return {@code void} and be called from outside its bean.
 *
 * <p>A call made while there is no coordinator yet is deferred, and runs once if this instance
 * becomes the coordinator.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface RunOnCoordinator {}
