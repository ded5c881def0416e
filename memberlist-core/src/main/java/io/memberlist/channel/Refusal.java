package io.memberlist.channel;

/** Why a member cannot take the messages of a channel. */
public enum Refusal {
  /** The member has no channels: it is a Go program, or an older version of this library. */
  NO_CHANNELS,
  /** The member has not opened a channel of that name. */
  NOT_OPEN
}
