package io.memberlist.internal;

/**
 * A channel whose handler depends on a timer that sets itself again, and that an error can
 * therefore end for good.
 */
public interface Ticking {

  /**
   * Notes that the timer has run. From the first call on, the node reports a problem while it does
   * not, until the channel is closed or the node stops.
   */
  void ticked();
}
