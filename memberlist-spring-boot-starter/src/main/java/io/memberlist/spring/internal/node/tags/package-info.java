/**
 * Tells the other members what this instance is, without Spring Cloud.
 *
 * <p>{@code AnnouncedTags} holds the tags. {@code Identity} puts the application's name there, and
 * {@code ServiceAnnouncement} its address and readiness. {@code InstanceState} tells jobs and
 * ownership whether the instance is ready and has joined.
 *
 * <p>The starter's beans use {@code AnnouncedTags}. The {@code NodeTags} bean is only the
 * application's view of it, so a test can replace that bean with a mock.
 */
@NullMarked
package io.memberlist.spring.internal.node.tags;

import org.jspecify.annotations.NullMarked;
