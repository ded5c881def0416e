package io.memberlist.cluster.request;

/**
 * Answers requests of one type. It runs at most once for each request, beside other handlers on a
 * worker of the node. It may block, and may ask in turn.
 */
@FunctionalInterface
public interface RequestHandler<Q, A> {

  /**
   * Returns the answer. The asker gets the text of an exception as a failure.
   *
   * @param asker the name of the member that asks
   */
  A answer(String asker, Q request) throws Exception;
}
