/**
 * What applications build on the member list: a coordinator, ownership of keys, and requests to
 * members. Everything here runs on the channels and the clock of a node, so that it behaves the
 * same in a simulation.
 */
@NullMarked
package io.memberlist.cluster;

import org.jspecify.annotations.NullMarked;
