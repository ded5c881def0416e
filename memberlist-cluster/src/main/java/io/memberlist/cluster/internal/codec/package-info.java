/** The failures that the codecs of requests, answers and events have in common. */
@NullMarked
package io.memberlist.cluster.internal.codec;

import org.jspecify.annotations.NullMarked;
