package io.memberlist.research.experiment.paper;

import io.memberlist.simulator.time.SimRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

final class RandomSelection {

  private RandomSelection() {}

  /** Returns {@code number} distinct, randomly chosen elements in random order. */
  static <T> List<T> of(List<T> all, int number, SimRandom random) {
    var left = new ArrayList<>(all);
    for (int i = 0; i < number; i++) {
      Collections.swap(left, i, i + random.nextInt(left.size() - i));
    }
    return List.copyOf(left.subList(0, number));
  }
}
