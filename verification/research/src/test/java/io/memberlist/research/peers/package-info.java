/**
 * Measures this library beside HashiCorp's and JGroups; start at {@link
 * io.memberlist.research.peers.PeersBenchmark}.
 */
package io.memberlist.research.peers;
