/**
 * The server side of the live page, which is off unless {@code memberlist.ui.enabled} is true. It
 * reads the nodes through their public API and receives events as a delegate.
 *
 * <p>{@code UiHub} sends the events that {@code docs/dev/live-page.md} describes, through {@code
 * MvcRoutes} or {@code WebFluxRoutes}. A process with several nodes can define a {@code
 * ClusterViews} bean to show all of them. A {@code ShardTable} tells the page which member has
 * which shard.
 */
@NullMarked
package io.memberlist.spring.internal.ui;

import org.jspecify.annotations.NullMarked;
