package io.memberlist.internal.wire;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Encodes tags in node metadata as Serf does: the byte {@code ff}, then a msgpack map of strings.
 */
public final class TagCodec {

  private static final byte MAGIC = (byte) 0xff;

  /** Serf reads metadata without the magic byte as the value of this tag. */
  private static final String ROLE = "role";

  private TagCodec() {}

  /** Encodes the tags, sorted by the bytes of their names. No tags yield empty metadata. */
  public static byte[] encode(Map<String, String> tags) {
    if (tags.isEmpty()) {
      return new byte[0];
    }
    var out = new MsgpackWriter().raw(new byte[] {MAGIC});
    var sorted = new TreeMap<byte[], String>(Arrays::compareUnsigned);
    tags.forEach((name, value) -> sorted.put(utf8(name), value));
    out.mapHeader(sorted.size());
    sorted.forEach((name, value) -> out.bytes(name).bytes(utf8(value)));
    return out.toByteArray();
  }

  /** Returns whether the metadata is a valid tag map. */
  public static boolean isTagMap(byte[] meta) {
    if (!hasMagic(meta)) {
      return false;
    }
    try {
      read(meta);
      return true;
    } catch (MalformedMessageException _) {
      return false;
    }
  }

  /**
   * Decodes the tags, sorted by name. Metadata without the magic byte becomes the tag {@code role},
   * and empty metadata yields no tags.
   *
   * @throws IllegalArgumentException if the magic byte is not followed by a tag map
   */
  public static SortedMap<String, String> decode(byte[] meta) {
    if (hasMagic(meta)) {
      try {
        return read(meta);
      } catch (MalformedMessageException e) {
        throw new IllegalArgumentException(
            "metadata of " + meta.length + " bytes is not a tag map: " + e.getMessage(), e);
      }
    }
    var tags = new TreeMap<String, String>();
    if (meta.length > 0) {
      tags.put(ROLE, new String(meta, StandardCharsets.UTF_8));
    }
    return Collections.unmodifiableSortedMap(tags);
  }

  private static boolean hasMagic(byte[] meta) {
    return meta.length > 0 && meta[0] == MAGIC;
  }

  private static SortedMap<String, String> read(byte[] meta) {
    try {
      var in = new MsgpackReader().reset(meta, 1, meta.length - 1);
      return Collections.unmodifiableSortedMap(in.readStringMap());
    } catch (IOException e) {
      throw new IllegalStateException("an array cannot fail", e);
    }
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
