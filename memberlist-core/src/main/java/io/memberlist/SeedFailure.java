package io.memberlist;

import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * A seed that could not be joined.
 *
 * @param seed as given
 * @param address the resolved address; null if resolution failed
 * @param reason a short phrase such as {@code connection refused}
 * @param cause the failure as an exception
 */
public record SeedFailure(
    String seed, @Nullable InetSocketAddress address, String reason, MemberlistException cause) {}
