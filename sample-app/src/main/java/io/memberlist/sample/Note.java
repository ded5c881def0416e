package io.memberlist.sample;

import io.memberlist.spring.cluster.ClusterEvent;

/**
 * A cluster event that carries a text to all members.
 *
 * @param text the human-readable message
 */
@ClusterEvent("sample-note")
public record Note(String text) {}
