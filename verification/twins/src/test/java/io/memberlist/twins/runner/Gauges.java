package io.memberlist.twins.runner;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ReflectionUtils;

/** Counts bytes, which do not depend on how busy the machine is. */
public final class Gauges {

  private Gauges() {}

  /** Returns what all threads allocate while the code runs. */
  public static long allocated(Runnable code) {
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getTotalThreadAllocatedBytes();
    code.run();
    return threads.getTotalThreadAllocatedBytes() - before;
  }

  /** Returns the heap that is in use, without the caches that Spring gives up when it is short. */
  public static long retained() {
    AnnotationUtils.clearCache();
    ReflectionUtils.clearCache();
    ResolvableType.clearCache();
    long least = Long.MAX_VALUE;
    for (int i = 0; i < 4; i++) { // The serial collector compacts fully only every fourth time.
      System.gc();
      least = Math.min(least, ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
    }
    return least;
  }
}
