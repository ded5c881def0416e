package io.memberlist.twins.runner;

import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;

/** The work that all instances of a program have done. It can be made to take long. */
final class Work {

  final Queue<String> done = new ConcurrentLinkedQueue<>();
  private volatile CountDownLatch end = new CountDownLatch(0);
  private final Queue<Instance> busy = new ConcurrentLinkedQueue<>();

  void add(Instance instance, String work) {
    try {
      busy.add(instance);
      end.await();
      done.add(work);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      done.add("interrupted: " + work);
    }
  }

  /** Makes all work last until {@link #release}. */
  void hold() {
    end = new CountDownLatch(1);
    busy.clear();
  }

  /** Returns an instance that has begun some work since {@link #hold}. */
  Optional<Instance> busy() {
    return Optional.ofNullable(busy.peek());
  }

  /** Returns how many pieces of work have begun since {@link #hold}. */
  int held() {
    return busy.size();
  }

  void release() {
    end.countDown();
  }
}
