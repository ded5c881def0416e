package io.memberlist.interop;

import java.io.IOException;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * Starts child processes. A child holds copies of all our sockets until its program runs, so a port
 * that one test has closed stays taken while another test is starting a process.
 */
final class Spawning {

  private static final ReadWriteLock LOCK = new ReentrantReadWriteLock();

  private Spawning() {}

  static Process start(ProcessBuilder builder) throws IOException {
    LOCK.readLock().lock();
    try {
      return builder.start();
    } finally {
      LOCK.readLock().unlock();
    }
  }

  /** Returns once no child holds a socket that was closed before this call. */
  static void awaitReleasedSockets() {
    LOCK.writeLock().lock();
    LOCK.writeLock().unlock();
  }
}
