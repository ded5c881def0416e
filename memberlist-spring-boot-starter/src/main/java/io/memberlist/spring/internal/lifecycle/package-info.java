/**
 * Supports the lifecycle beans that start, restart and stop the node. Not API.
 *
 * <p>{@code Exposure} keeps a node without a key on its machine. {@code UnfinishedJoin} lets a
 * short-lived application finish its join before it leaves. When the context closes, {@code
 * LastLifecycle} ends the calls to the application, and {@code LastDisposable} shuts the node down
 * after the application's beans have been destroyed.
 */
@NullMarked
package io.memberlist.spring.internal.lifecycle;

import org.jspecify.annotations.NullMarked;
