package io.memberlist.broadcast;

/** A broadcast that replaces a queued one of the same name. */
public interface NamedBroadcast extends Broadcast {

  /** Returns the name, which must not be empty or change while the broadcast is queued. */
  String name();
}
