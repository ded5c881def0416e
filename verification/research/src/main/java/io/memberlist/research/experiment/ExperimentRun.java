package io.memberlist.research.experiment;

import io.memberlist.simulator.Variant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Runs every parameter combination of an experiment in parallel, once per seed. The measurements do
 * not depend on the number of threads.
 *
 * @param profile selects the quick or the full grid
 * @param reduction narrows that grid further
 * @param seed the seed of the first repetition; each further one adds 1
 * @param threads the number of concurrent runs
 * @param progress notified after each run
 */
public record ExperimentRun(
    Experiment experiment,
    Profile profile,
    Reduction reduction,
    long seed,
    int threads,
    Progress progress) {

  /** Receives a call after each run, on any worker thread. */
  @FunctionalInterface
  public interface Progress {
    /** Reports that one more run has finished; {@code all} is the total number of runs. */
    void done(int all);
  }

  private record Task(Point point, int repetition) {}

  /**
   * Runs all simulations and evaluates their results.
   *
   * @throws IllegalStateException if a run failed; the message says how to repeat it
   */
  public ExperimentResult run(Variant variant) throws InterruptedException {
    long start = System.nanoTime();
    var results = new Results(profile, variant, samples(variant));
    var verdicts = new Verdicts(profile);
    experiment.judge(results, verdicts);
    double seconds = (System.nanoTime() - start) / 1e9;
    return new ExperimentResult(experiment, results, verdicts.all(), seed, seconds);
  }

  private Map<Point, List<Sample>> samples(Variant variant) throws InterruptedException {
    var samples = new LinkedHashMap<Point, List<Sample>>();
    for (var point : reduction.of(experiment.grid(profile, variant))) {
      samples.put(point, new ArrayList<>());
    }
    var tasks = tasks(samples.keySet());
    var pool = Executors.newFixedThreadPool(threads);
    try {
      var futures = submitted(tasks, variant, pool);
      for (int i = 0; i < tasks.size(); i++) {
        var sample = result(tasks.get(i), variant, futures.get(i));
        samples.computeIfPresent(tasks.get(i).point, (point, all) -> with(all, sample));
      }
    } finally {
      pool.shutdownNow();
    }
    return samples;
  }

  private static List<Sample> with(List<Sample> all, Sample one) {
    all.add(one);
    return all;
  }

  /** Lists the runs with the largest clusters first, so that cores do not idle at the end. */
  private static List<Task> tasks(Collection<Point> grid) {
    var tasks = new ArrayList<Task>();
    for (var point : grid) {
      for (int repetition = 0; repetition < point.repetitions(); repetition++) {
        tasks.add(new Task(point, repetition));
      }
    }
    tasks.sort(Comparator.comparingInt(task -> -task.point.n()));
    return tasks;
  }

  private List<Future<Sample>> submitted(List<Task> tasks, Variant variant, ExecutorService pool) {
    var futures = new ArrayList<Future<Sample>>();
    for (var task : tasks) {
      futures.add(
          pool.submit(() -> {
            var sample = experiment.run(task.point, variant, seed + task.repetition);
            progress.done(tasks.size());
            return sample;
          }));
    }
    return futures;
  }

  private Sample result(Task task, Variant variant, Future<Sample> future)
      throws InterruptedException {
    try {
      return future.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException(
          experiment.id()
              + " failed at "
              + task.point
              + ": "
              + e.getCause()
              + "\n  repeat: "
              + command(task, variant),
          e);
    }
  }

  private String command(Task task, Variant variant) {
    return String.format(
        Locale.ROOT,
        "memberlist-cli simulate %s --profile %s --variant %s --min-nodes %d --max-nodes %d"
            + " --repetitions 1 --seed %d",
        experiment.id(),
        profile.name().toLowerCase(Locale.ROOT),
        variant,
        task.point.n(),
        task.point.n(),
        seed + task.repetition);
  }
}
