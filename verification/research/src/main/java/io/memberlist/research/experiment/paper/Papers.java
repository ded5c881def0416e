package io.memberlist.research.experiment.paper;

import io.memberlist.research.experiment.Experiment;
import java.util.List;
import java.util.Optional;

/** The registry of all experiments. */
public final class Papers {

  private static final List<Experiment> ALL =
      List.of(
          new DetectionTime(),
          new Dissemination(),
          new Load(),
          new LifeguardEffect(),
          new BadLinks(),
          new Bootstrap(),
          new Partitions(),
          new RollingRestart(),
          new Refutation());

  private Papers() {}

  public static List<Experiment> all() {
    return ALL;
  }

  /** Finds the experiment with the given id, ignoring case. */
  public static Optional<Experiment> of(String id) {
    return ALL.stream().filter(each -> each.id().equalsIgnoreCase(id)).findFirst();
  }
}
