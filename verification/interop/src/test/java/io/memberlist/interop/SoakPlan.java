package io.memberlist.interop;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** What is done to a cluster, one step after the other; the same seed gives the same steps. */
final class SoakPlan {

  /** What happens to the victims of a step. */
  enum Fault {
    /** {@code kill -9}; they come back after everybody has noticed. */
    CRASH(false, true),
    /** {@code kill -9}, and the same name starts at once. */
    RESTART(false, false),
    /** {@code kill -9}, and another name starts at the same address at once. */
    REPLACE(false, false),
    /** They say goodbye and come back. */
    LEAVE(false, true),
    /** Their processes stand still until everybody has noticed. */
    FREEZE(true, true),
    /** Their processes stand still for a moment. */
    HICCUP(true, false),
    /** No packet passes between them and the others until both sides have noticed. */
    PARTITION(true, true),
    /** The same for a moment. */
    BLIP(true, false),
    /** All members change to a new key; nobody is a victim. */
    NEW_KEY(true, false);

    /** Whether members may suffer it that must never be restarted. */
    final boolean survivable;

    /** Whether it lasts until everybody has noticed. */
    final boolean noticed;

    Fault(boolean survivable, boolean noticed) {
      this.survivable = survivable;
      this.noticed = noticed;
    }
  }

  /**
   * One step: the fault, whom it hits, how many packets are lost meanwhile, and how long it takes.
   */
  record Step(Fault fault, List<Integer> victims, int lossPercent, int millis) {}

  private static final int[] LOSSES = {0, 0, 5, 10, 15};
  private static final int LONGEST_MOMENT_MILLIS = 3_000;

  private final Random random;
  private final int lasting;
  private final int passing;
  private final List<Fault> deck = new ArrayList<>();

  /**
   * A plan for members that are never restarted, which have the first numbers, and for those that
   * come and go.
   */
  SoakPlan(long seed, int lasting, int passing) {
    this.random = new Random(seed);
    this.lasting = lasting;
    this.passing = passing;
  }

  /** The next step. Each fault has its turn before one comes again. */
  Step next() {
    if (deck.isEmpty()) {
      deck.addAll(List.of(Fault.values()));
      Collections.shuffle(deck, random);
    }
    var fault = deck.remove(deck.size() - 1);
    int loss = LOSSES[random.nextInt(LOSSES.length)];
    int millis = 200 + random.nextInt(LONGEST_MOMENT_MILLIS - 200);
    return new Step(fault, victims(fault), loss, millis);
  }

  private List<Integer> victims(Fault fault) {
    var candidates = new ArrayList<Integer>();
    for (int i = fault.survivable ? 0 : lasting; i < lasting + passing; i++) {
      candidates.add(i);
    }
    Collections.shuffle(candidates, random);
    int most =
        switch (fault) {
          case NEW_KEY -> 0;
          case PARTITION, BLIP -> (lasting + passing) / 2;
          default -> 2;
        };
    return List.copyOf(candidates.subList(0, most == 0 ? 0 : 1 + random.nextInt(most)));
  }
}
