package io.memberlist.cli.agent;

import io.memberlist.cli.Json;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.file.Files;
import java.nio.file.Path;

/** Measures this process's memory, CPU time and threads. */
public final class ProcessMeter {

  /**
   * Garbage collections per heap measurement. The serial collector removes all garbage only in
   * every fourth full collection.
   */
  private static final int COLLECTIONS = 4;

  private ProcessMeter() {}

  /**
   * Returns the bytes of heap that survive a garbage collection. Current heap usage is less
   * accurate, because it includes thread-local allocation buffers, which can be megabytes each.
   */
  public static long heapBytes() {
    survivingBytes(); // Warm-up: the first call loads classes whose memory only later calls count.
    long least = Long.MAX_VALUE;
    for (int i = 0; i < COLLECTIONS; i++) {
      least = Math.min(least, survivingBytes());
    }
    // If the JVM ignores System.gc(), the readings can be 0, so fall back to the current usage.
    return least > 0 ? least : ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }

  private static long survivingBytes() {
    System.gc();
    long bytes = 0;
    for (var pool : ManagementFactory.getMemoryPoolMXBeans()) {
      var usage = pool.getType() == MemoryType.HEAP ? pool.getCollectionUsage() : null;
      bytes += usage == null ? 0 : usage.getUsed();
    }
    return bytes;
  }

  /** Returns the resident memory in KiB, or 0 if it is unavailable. */
  public static long rssKilobytes() {
    var status = Path.of("/proc/self/status");
    try (var lines = Files.lines(status)) {
      return lines
          .filter(line -> line.startsWith("VmRSS:"))
          .map(line -> line.replaceAll("\\D", ""))
          .mapToLong(Long::parseLong)
          .findFirst()
          .orElse(0);
    } catch (IOException _) {
      return 0;
    }
  }

  /** Returns the process's CPU time in nanoseconds. */
  public static long cpuNanos() {
    var system = ManagementFactory.getOperatingSystemMXBean();
    return system instanceof com.sun.management.OperatingSystemMXBean os
        ? os.getProcessCpuTime()
        : 0;
  }

  /** Returns the number of live threads. */
  public static int threads() {
    return ManagementFactory.getThreadMXBean().getThreadCount();
  }

  static Json json() {
    return Json.object()
        .put("heap", heapBytes())
        .put("rssKB", rssKilobytes())
        .put("cpuMs", cpuNanos() / 1_000_000)
        .put("threads", threads());
  }
}
