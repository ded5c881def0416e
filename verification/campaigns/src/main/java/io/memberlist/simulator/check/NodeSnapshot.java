package io.memberlist.simulator.check;

import io.memberlist.simulator.node.SimNode;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The state of a node after a step.
 *
 * @param name the node's name
 * @param life how many times the node has been started
 * @param left whether the node has left
 * @param reclaim the node's {@code deadNodeReclaimTime}
 * @param rows the member table, by name
 * @param suspicions the number of running suspicions
 * @param queued the number of queued broadcasts
 * @param timers the number of pending timers
 * @param awaitedAcks the number of pings that await an ack
 */
public record NodeSnapshot(
    String name,
    int life,
    boolean left,
    Duration reclaim,
    Map<String, Row> rows,
    int suspicions,
    int queued,
    int timers,
    int awaitedAcks) {

  static NodeSnapshot of(SimNode node) {
    return withRows(node, rows(node));
  }

  /** Takes a snapshot that reuses the rows of an unchanged table. */
  static NodeSnapshot withRows(SimNode node, Map<String, Row> rows) {
    var state = node.state();
    return new NodeSnapshot(
        node.name(),
        node.lives(),
        state.hasLeft(),
        node.config().deadNodeReclaimTime(),
        rows,
        state.suspicions(),
        state.queuedBroadcasts(),
        state.timers(),
        state.awaitedAcks());
  }

  private static Map<String, Row> rows(SimNode node) {
    var state = node.state();
    var rows = new LinkedHashMap<String, Row>();
    for (int index = 0; index < state.size(); index++) {
      var row = new Row(state.info(index), state.state(index), state.incarnation(index));
      rows.put(row.info().name(), row);
    }
    return rows;
  }
}
