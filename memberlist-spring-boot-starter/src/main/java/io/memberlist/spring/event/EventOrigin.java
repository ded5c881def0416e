package io.memberlist.spring.event;

import io.memberlist.Memberlist;
import java.time.Instant;

/**
 * Where and when an event happened. Required to create any {@link MemberlistEvent}.
 *
 * @param memberlist the local node, which is the source of the event
 * @param sequence the event's sequence number, starting at 1
 * @param at when it happened, which may be long before a slow listener sees it
 */
public record EventOrigin(Memberlist memberlist, long sequence, Instant at) {}
