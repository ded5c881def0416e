/**
 * Creates, starts, announces and stops the node. Start at {@code MemberlistNodeConfiguration}.
 *
 * <p>{@code JoiningLifecycle} starts the node and its {@code JoinTask}, whose progress is on the
 * {@code JoinBoard}. {@code Exposure} keeps a node without a key on its machine. {@code
 * DelegateBeans} combines the application's delegates, and {@code MemberlistEventPublisher}
 * publishes the node's events. {@code ServiceAnnouncement} announces the application in the {@code
 * AnnouncedTags}, without Spring Cloud. {@code InstanceState} tells jobs and ownership whether the
 * instance is ready and has joined.
 *
 * <p>{@code UnfinishedJoin} lets a short-lived application finish its join before it leaves. When
 * the context closes, {@code LastLifecycle} ends the calls to the application, and {@code
 * LastDisposable} shuts the node down after the application's beans have been destroyed.
 */
@NullMarked
package io.memberlist.spring.internal.node;

import org.jspecify.annotations.NullMarked;
