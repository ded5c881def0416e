/**
 * The division of keys among instances. Start at {@link
 * io.memberlist.cluster.internal.ownership.DefaultOwnership}.
 */
@NullMarked
package io.memberlist.cluster.internal.ownership;

import org.jspecify.annotations.NullMarked;
