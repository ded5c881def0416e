package io.memberlist.spring.autoconfigure;

import io.memberlist.NodeMetadataException;
import io.memberlist.Tags;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The tags this node announces: application tags, which may change while the node runs, and those
 * the starter adds. A change is announced by {@link io.memberlist.Memberlist#updateNode}.
 *
 * <p>Thread-safe.
 */
public final class NodeTags {

  /** The prefix of tag names that are reserved for the starter. */
  public static final String RESERVED = "boot.";

  private static final int MAX_BYTES = 512;
  private static final int TAGS_IN_MESSAGE = 3;
  private static final int MAP_HEADER_BYTES = 2;

  private final Map<String, String> application = new LinkedHashMap<>();
  private final Map<String, String> starter = new LinkedHashMap<>();
  private final List<Runnable> callbacks = new CopyOnWriteArrayList<>();
  private volatile boolean replaced;

  /** Creates an instance with the given initial application tags. */
  NodeTags(Map<String, String> tags) {
    application.putAll(tags);
  }

  /**
   * Checks the names of the application's tags.
   *
   * @throws NodeMetadataException if one is reserved
   */
  synchronized void requireNoneReserved() {
    application.keySet().forEach(NodeTags::requireNotReserved);
  }

  private static void requireNotReserved(String name) {
    if (name.startsWith(RESERVED)) {
      throw new NodeMetadataException("Tag '" + name + "' is reserved.", 0, MAX_BYTES);
    }
  }

  /**
   * Sets an application tag.
   *
   * @return the previous value, or null if there was none
   * @throws NodeMetadataException if the name is reserved
   */
  public synchronized @Nullable String put(String name, String value) {
    requireNotReserved(name);
    return application.put(name, value);
  }

  /**
   * Removes an application tag.
   *
   * @return the previous value, or null if there was none
   */
  public synchronized @Nullable String remove(String name) {
    return application.remove(name);
  }

  /** Sets a starter tag, or removes it if the value is null. Returns whether the tag changed. */
  public synchronized boolean announce(String name, @Nullable String value) {
    var before = value == null ? starter.remove(name) : starter.put(name, value);
    return value == null ? before != null : !value.equals(before);
  }

  /** Returns a copy of the application tags. */
  public synchronized Map<String, String> application() {
    return new LinkedHashMap<>(application);
  }

  /** Returns a copy of all tags. Application tags take precedence. */
  public synchronized Map<String, String> all() {
    var all = new LinkedHashMap<>(starter);
    all.putAll(application);
    return all;
  }

  /**
   * Registers a callback that runs before each read of the node's metadata, including at startup.
   * The callback may set starter tags.
   */
  public void beforeAnnouncing(Runnable preparation) {
    callbacks.add(preparation);
  }

  /** Runs the callbacks that bring the starter's tags up to date. */
  void refresh() {
    callbacks.forEach(Runnable::run);
  }

  /** Returns whether a Delegate bean supplies the node's metadata, so no tags are announced. */
  public boolean replacedByDelegate() {
    return replaced;
  }

  void replacedByDelegate(boolean value) {
    replaced = value;
  }

  /**
   * Encodes all tags as metadata.
   *
   * @throws NodeMetadataException if they exceed {@code limit} bytes; it names the largest tags
   */
  public byte[] encode(int limit) {
    var tags = all();
    var meta = Tags.encode(tags);
    if (meta.length > limit) {
      throw new NodeMetadataException(
          "The metadata of this node takes %s bytes; at most %s are allowed. Largest tags: %s."
              .formatted(meta.length, limit, largest(tags)),
          meta.length,
          limit);
    }
    return meta;
  }

  private static String largest(Map<String, String> tags) {
    return tags.entrySet().stream()
        .sorted(Comparator.comparing((Map.Entry<String, String> tag) -> -size(tag)))
        .limit(TAGS_IN_MESSAGE)
        .map(tag -> tag.getKey() + " (" + size(tag) + ")")
        .collect(Collectors.joining(", "));
  }

  /** Returns the bytes that a tag adds to the metadata, including the length prefixes. */
  private static int size(Map.Entry<String, String> tag) {
    return Tags.encode(Map.of(tag.getKey(), tag.getValue())).length - MAP_HEADER_BYTES;
  }
}
