package io.memberlist.internal;

/**
 * A channel whose handler depends on a timer that sets itself again, and that an error can
 * therefore end.
 */
public interface Ticking {

  /**
   * Notes that the timer has run. From the first call on, the node reports a problem while it does
   * not, until the channel is closed or the node stops.
   *
   * @param restart runs as a task of the channel if the timer has been silent for seconds. It must
   *     replace the timer, which may only be late.
   */
  void ticked(Runnable restart);
}
