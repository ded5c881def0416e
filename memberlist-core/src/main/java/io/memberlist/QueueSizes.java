package io.memberlist;

/**
 * A snapshot of a node's queue sizes. All values are 0 unless the node is running.
 *
 * @param broadcasts gossip messages still being propagated
 * @param rumourSent the highest send count of any gossip message so far
 * @param rumourLimit how many times a gossip message is sent before it is discarded
 * @param handoff entries waiting for the protocol thread
 * @param messages user messages waiting for the delegate
 * @param callbacks events waiting for delegates
 */
public record QueueSizes(
    int broadcasts, int rumourSent, int rumourLimit, int handoff, int messages, int callbacks) {
  /** An instance with all values 0. */
  public static final QueueSizes NONE = new QueueSizes(0, 0, 0, 0, 0, 0);
}
