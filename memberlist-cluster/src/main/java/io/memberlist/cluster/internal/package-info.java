/** What several features of the cluster module share. Not API. */
@NullMarked
package io.memberlist.cluster.internal;

import org.jspecify.annotations.NullMarked;
