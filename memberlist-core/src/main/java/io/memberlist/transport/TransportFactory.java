package io.memberlist.transport;

import io.memberlist.metrics.Statistics;

/** Creates a transport for each node start. Wrap one to add faults, tracing or another medium. */
@FunctionalInterface
public interface TransportFactory {

  /** Creates a transport that is bound but not yet receiving. */
  Transport create(Context context);

  /**
   * The information needed to create a transport.
   *
   * @param nodeName for thread names and logs
   * @param bindAddr IP literal
   * @param bindPort 0 for any free one
   * @param statistics where to record metrics
   */
  record Context(String nodeName, String bindAddr, int bindPort, Statistics statistics) {}
}
