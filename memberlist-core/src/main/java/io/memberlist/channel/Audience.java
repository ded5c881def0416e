package io.memberlist.channel;

/** The members that match the filter given to {@link Channel#to}, whoever they are at the time. */
@FunctionalInterface
public interface Audience {

  /** Sends a message to these members, like {@link Channel#send(byte[])}. */
  void send(byte[] message);
}
