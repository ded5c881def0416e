/**
 * Rotates and removes encryption keys across the cluster. All members can communicate as long as
 * each holds the primary key of every other. See section 26 of {@code docs/dev/extensions.md}.
 *
 * <p>A <i>call</i> is one rotation or removal. It has three rounds, and each needs the answers of
 * all members. In the first, the <i>claim</i>, each member issues a random <i>ticket</i>, which
 * invalidates its earlier tickets. The second round prepares the change, and the third makes it.
 * Both need the ticket. A call that has passed the second round has therefore held every member's
 * newest ticket at one moment, and delayed requests of earlier calls cannot change the keys that it
 * has seen.
 *
 * <p>Other terms:
 *
 * <ul>
 *   <li><i>step</i> and <i>report</i>: the request of one round, and a member's answer to it.
 *   <li><i>obstacle</i>: a reason why a call cannot continue.
 *   <li><i>stranger</i>: a live member that some member knows, but that the call does not address.
 *   <li><i>missing member</i>: a failed member that is still expected to return.
 *   <li><i>dismissed member</i>: a missing member that the user has declared gone for good.
 *   <li><i>newcomer</i>: a node that starts with the old key after a rotation.
 * </ul>
 */
@NullMarked
package io.memberlist.cluster.internal.keys;

import org.jspecify.annotations.NullMarked;
