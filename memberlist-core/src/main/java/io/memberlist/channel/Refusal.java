package io.memberlist.channel;

/** Why a member cannot take the messages of a channel. */
public enum Refusal {
  /** The member has no channels: it is a Go program. */
  NO_CHANNELS,
  /** The member has not opened a channel of that name. */
  NOT_OPEN
}
