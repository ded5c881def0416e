/**
 * Measures cluster events and channels beside Hazelcast's topic and JGroups. Start at {@code
 * ChannelsBenchmark}.
 */
package io.memberlist.research.topics;
