/**
 * Key rotation. A cluster is whole while every member holds the primary key of every other one.
 *
 * <p>A call has three rounds, and each needs the answers of all members. The first claims them:
 * each member issues a ticket, which voids its earlier ones. The second prepares the change, and
 * the third makes it. Both need the ticket. A call that has passed the second round has therefore
 * held all tickets at one moment, and the late requests of earlier calls can change nothing that it
 * has seen.
 */
@NullMarked
package io.memberlist.cluster.internal.keys;

import org.jspecify.annotations.NullMarked;
