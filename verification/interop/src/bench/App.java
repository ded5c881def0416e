package app;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.core.metrics.ApplicationStartup;
import org.springframework.core.metrics.StartupStep;

/**
 * The application of {@code starter-cost.sh}: says how long it took, and what its main thread did.
 */
@SpringBootApplication
public class App {

  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  public static void main(String[] arguments) {
    var application = new SpringApplication(App.class);
    var steps = new Steps();
    if (Boolean.getBoolean("steps")) {
      application.setApplicationStartup(steps);
    }
    var context = application.run(arguments);
    var machine =
        ManagementFactory.getPlatformMXBean(com.sun.management.OperatingSystemMXBean.class);
    long cpu = machine.getProcessCpuTime() / 1_000_000;
    long main = THREADS.getCurrentThreadCpuTime() / 1_000_000;
    long memory = THREADS.getThreadAllocatedBytes(Thread.currentThread().threadId()) / 1024;
    long uptime = ManagementFactory.getRuntimeMXBean().getUptime();
    System.out.println("took " + uptime + " " + cpu + " " + main + " " + memory);
    steps.nanos.forEach((name, nanos) -> System.out.println("step " + nanos / 1000 + " " + name));
    context.close();
  }

  /** CPU time of the main thread by step, without the steps inside it. */
  private static final class Steps implements ApplicationStartup {
    final Map<String, Long> nanos = new TreeMap<>();
    final Deque<Step> open = new ArrayDeque<>();
    final Thread main = Thread.currentThread();

    @Override
    public StartupStep start(String name) {
      var step = new Step(name);
      if (Thread.currentThread() == main) {
        open.push(step);
      }
      return step;
    }

    private final class Step implements StartupStep {
      private final String name;
      private final long begin = THREADS.getCurrentThreadCpuTime();
      private String bean = "";
      private long inside;

      Step(String name) {
        this.name = name;
      }

      @Override
      public String getName() {
        return name;
      }

      @Override
      public long getId() {
        return 0;
      }

      @Override
      public Long getParentId() {
        return null;
      }

      @Override
      public StartupStep tag(String key, String value) {
        if (key.equals("beanName")) {
          bean = " " + value;
        }
        return this;
      }

      @Override
      public StartupStep tag(String key, Supplier<String> value) {
        return tag(key, value.get());
      }

      @Override
      public Tags getTags() {
        return null;
      }

      @Override
      public void end() {
        if (open.remove(this)) {
          long spent = THREADS.getCurrentThreadCpuTime() - begin;
          nanos.merge(name + bean, spent - inside, Long::sum);
          if (!open.isEmpty()) {
            open.peek().inside += spent;
          }
        }
      }
    }
  }
}
