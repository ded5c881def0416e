package io.memberlist.transport;

import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Carries a node's packets and streams from startup to shutdown. Instances are created, already
 * bound, by a {@link TransportFactory}.
 */
public interface Transport {

  /**
   * Returns the address to advertise, given the configured one. Called once when the node starts,
   * and again when the address may have changed.
   *
   * @param ip configured IP literal, null if none
   * @param port configured port, 0 if none
   */
  AdvertisedAddress finalAdvertiseAddress(@Nullable String ip, int port);

  /** Returns the bound port, used for both packets and streams. */
  int boundPort();

  /** Starts receiving. Called once. */
  void start(PacketListener packets, StreamListener streams);

  /**
   * Sends one packet, best effort. It should not block, because the packets for all other members
   * wait meanwhile.
   *
   * @return the {@code System.nanoTime()} at which it was sent
   */
  long writeTo(byte[] buffer, int offset, int length, Address to) throws IOException;

  /** Opens a stream. */
  StreamConnection dial(Address to, Duration timeout) throws IOException;

  /**
   * Returns the number of incoming packets that the operating system dropped because they were not
   * read in time, or 0 if it does not report this.
   */
  default long droppedPackets() {
    return 0;
  }

  /** Closes everything; returns when its threads have ended. Idempotent. */
  void shutdown();
}
