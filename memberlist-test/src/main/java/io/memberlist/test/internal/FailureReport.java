package io.memberlist.test.internal;

import io.memberlist.test.VirtualCluster;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Formats the state of a virtual cluster after a test failure. */
public final class FailureReport {

  private FailureReport() {}

  /**
   * Returns one line with the random seed, the virtual time and how to reproduce the run.
   *
   * @param annotation the annotation that accepts the seed, such as {@code @MemberlistCluster};
   *     null if there is none
   */
  public static String summary(VirtualCluster cluster, @Nullable String annotation) {
    var attribute = annotation == null ? "" : annotation + "(seed = " + cluster.seed() + ") or ";
    return String.format(
        Locale.ROOT,
        "Failed at %.6f s of virtual time, seed %d. Repeat it with %s-D%s=%d",
        cluster.now().toNanos() / 1e9,
        cluster.seed(),
        attribute,
        Seeds.PROPERTY,
        cluster.seed());
  }

  /** Returns the summary, each node's view of the cluster and the most recent messages. */
  public static String full(VirtualCluster cluster, @Nullable String annotation) {
    var text = new StringBuilder(summary(cluster, annotation));
    text.append(Views.of(cluster.nodes()));
    var messages = cluster.lastMessages();
    text.append("\nThe last ").append(messages.size()).append(" messages:");
    messages.forEach(line -> text.append("\n  ").append(line));
    return text.toString();
  }
}
