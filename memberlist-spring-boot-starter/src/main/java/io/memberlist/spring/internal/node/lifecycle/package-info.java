/**
 * Starts and stops the node with its context.
 *
 * <p>{@code JoiningLifecycle} starts the node and its join, and leaves the cluster. When the
 * context closes, {@code LastLifecycle} ends the calls to the application, and {@code
 * LastDisposable} shuts the node down after the application's beans have been destroyed.
 */
@NullMarked
package io.memberlist.spring.internal.node.lifecycle;

import org.jspecify.annotations.NullMarked;
