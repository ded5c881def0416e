package io.memberlist.simulator.campaign;

import io.memberlist.simulator.check.Coverage;
import java.time.Duration;
import java.util.Map;

/**
 * The result of a campaign run that passed.
 *
 * @param seed the seed that reproduces the run
 * @param nodes the size of the cluster
 * @param hash the hash of all packets and events
 * @param packets the number of delivered packets
 * @param steps the number of node steps, all of which were checked
 * @param time the virtual duration of the run
 * @param convergence the time from the end of the faults until all views agreed
 * @param bound the limit that was computed for the convergence
 * @param falseDeathsByRule living members that were declared dead, once per member and fault, by
 *     rule
 * @param coverage the situations that the run exercised
 */
public record CampaignResult(
    long seed,
    int nodes,
    long hash,
    long packets,
    long steps,
    Duration time,
    Duration convergence,
    Duration bound,
    Map<String, Long> falseDeathsByRule,
    Coverage coverage) {

  /** Returns the false deaths of all rules together. */
  public long falseDeaths() {
    return falseDeathsByRule.values().stream().mapToLong(Long::longValue).sum();
  }
}
