package io.memberlist.internal.table;

import io.memberlist.internal.wire.NodeAddress;

/** The name of a member and the address that it announced. */
public record PeerAddress(String name, NodeAddress address) {}
