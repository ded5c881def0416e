/**
 * Changes the encryption key of a whole cluster. {@link io.memberlist.cluster.keys.KeyRotation}
 * makes the calls and takes part in those of others, and a {@link
 * io.memberlist.cluster.keys.KeyringStore} keeps a member's keys for its next start. A call ends
 * with the {@link io.memberlist.cluster.keys.ClusterKeys}, or with a {@link
 * io.memberlist.cluster.keys.KeyRotationException}.
 */
@NullMarked
package io.memberlist.cluster.keys;

import org.jspecify.annotations.NullMarked;
