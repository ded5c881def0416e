/**
 * Starts and stops the node with its context.
 *
 * <p>{@code JoiningLifecycle} starts the node and its join, and leaves the cluster. When the
 * context closes, {@code LastLifecycle} ends the calls to the application, and {@code
 * LastDisposable} shuts the node down after the application's beans have been destroyed.
 *
 * <p>At a close, the instance leaves the election of jobs and waits for its handlers right after
 * the web server has stopped. In the last phase, {@code LastLifecycle} waits for them again and
 * tells each {@code NodeUser} to stop calling the application. {@code LateShutdown} in the library
 * lends it the waits of a shutdown.
 */
@NullMarked
package io.memberlist.spring.internal.node.lifecycle;

import org.jspecify.annotations.NullMarked;
