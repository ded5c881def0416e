package io.memberlist;

import io.memberlist.internal.wire.TagCodec;
import java.util.Map;

/**
 * Encodes and decodes tags in node metadata, in the format that Serf agents use.
 *
 * <p>A node's metadata is limited to 512 bytes in total; a node with more does not start.
 */
public final class Tags {

  private Tags() {}

  /** Encodes the tags as metadata, sorted by name. Returns an empty array for no tags. */
  public static byte[] encode(Map<String, String> tags) {
    return TagCodec.encode(tags);
  }

  /** Returns whether the metadata is a tag map. */
  public static boolean isTagMap(byte[] meta) {
    return TagCodec.isTagMap(meta);
  }

  /**
   * Decodes metadata into an unmodifiable map sorted by name. Metadata without a leading {@code ff}
   * byte becomes the {@code role} tag, as in old Serf releases; empty metadata yields no tags.
   *
   * @throws IllegalArgumentException if a leading {@code ff} is not followed by a tag map
   */
  public static Map<String, String> decode(byte[] meta) {
    return TagCodec.decode(meta);
  }
}
