package io.memberlist.research.experiment;

/**
 * One combination of parameters in an experiment's grid.
 *
 * @param n the cluster size
 * @param lifeguard the active Lifeguard features
 * @param alpha the {@code SuspicionMult} setting
 * @param beta the {@code SuspicionMaxTimeoutMult} setting
 * @param loss the probability that a packet is lost
 * @param param1 the first experiment-specific parameter, or empty
 * @param param2 the second, or empty
 * @param param3 the third, or empty
 * @param repetitions the number of runs, each with the next seed
 */
public record Point(
    int n,
    Lifeguard lifeguard,
    int alpha,
    int beta,
    double loss,
    String param1,
    String param2,
    String param3,
    int repetitions) {

  /** Creates a point with LAN defaults, all Lifeguard features and no packet loss. */
  public static Point of(int n, int repetitions) {
    return new Point(n, Lifeguard.ALL, 4, 6, 0, "", "", "", repetitions);
  }

  public Point with(Lifeguard other) {
    return new Point(n, other, alpha, beta, loss, param1, param2, param3, repetitions);
  }

  /** Returns a copy with the given {@code SuspicionMult}. */
  public Point withAlpha(int value) {
    return new Point(n, lifeguard, value, beta, loss, param1, param2, param3, repetitions);
  }

  public Point withLoss(double value) {
    return new Point(n, lifeguard, alpha, beta, value, param1, param2, param3, repetitions);
  }

  /** Returns a copy with the given experiment-specific parameters. */
  public Point with(Object first, Object second, Object third) {
    return new Point(
        n,
        lifeguard,
        alpha,
        beta,
        loss,
        first.toString(),
        second.toString(),
        third.toString(),
        repetitions);
  }

  /** Returns a copy with the given number of repetitions. */
  public Point times(int number) {
    return new Point(n, lifeguard, alpha, beta, loss, param1, param2, param3, number);
  }

  /** Returns the minimum suspicion timeout in seconds, assuming a probe interval of 1 s. */
  public double minSuspicion() {
    return alpha * Math.max(1, Math.log10(n));
  }
}
