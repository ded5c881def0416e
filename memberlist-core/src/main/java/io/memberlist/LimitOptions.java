package io.memberlist;

/**
 * The {@code limits} settings, which cap the resources that peers can use.
 *
 * @param streams the maximum concurrent inbound streams, at least 1; excess streams are closed
 */
public record LimitOptions(int streams) {

  /** The default limit of 1024 streams. */
  public static final LimitOptions DEFAULT = Config.DEFAULTS.limits();

  /** Returns a copy with {@link #streams()} changed. */
  public LimitOptions withStreams(int value) {
    return new LimitOptions(value);
  }
}
