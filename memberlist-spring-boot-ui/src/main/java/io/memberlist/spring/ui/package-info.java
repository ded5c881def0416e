/**
 * The server side of the live page. It reads the nodes through their public API and receives events
 * as a delegate. The routes for Spring MVC and WebFlux are in {@code autoconfigure.ui}.
 *
 * <p>A process with several nodes can define a {@link io.memberlist.spring.ui.ClusterViews} bean to
 * show all of them. {@code UiHub} sends the events that {@code docs/dev/live-page.md} describes.
 *
 * <p>A {@link io.memberlist.spring.ui.ShardTable} tells the page which member has which shard.
 */
@NullMarked
package io.memberlist.spring.ui;

import org.jspecify.annotations.NullMarked;
