package io.memberlist;

/**
 * The {@code interop} settings, for compatibility with particular peers.
 *
 * @param mappedAddress whether the local IPv4 address is announced in 16-byte form, as HashiCorp's
 *     memberlist does when it is bound to the wildcard address; needed to take over the name and
 *     address of such a node
 */
public record InteropOptions(boolean mappedAddress) {

  /** The defaults, with IPv4 addresses announced in 4-byte form. */
  public static final InteropOptions DEFAULT = Config.DEFAULTS.interop();

  /** Returns a copy with {@link #mappedAddress()} changed. */
  public InteropOptions withMappedAddress(boolean value) {
    return new InteropOptions(value);
  }
}
