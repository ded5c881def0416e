package io.memberlist.spring.autoconfigure;

import io.memberlist.Memberlist;
import io.memberlist.NodeMetadataException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The tags that this node announces: application tags, which may change while the node runs, and
 * tags that the starter adds. Call {@link io.memberlist.Memberlist#updateNode} to announce a
 * change. If that call rejects the tags, all changes to the application tags since the last
 * announcement are undone.
 *
 * <p>Thread-safe.
 */
public abstract class NodeTags {

  /** The prefix of tag names that are reserved for the starter. */
  public static final String RESERVED = "boot.";

  /** The starter provides the bean. */
  protected NodeTags() {}

  /**
   * Sets an application tag. Call {@link Memberlist#updateNode} afterwards to announce it:
   *
   * <pre>{@code
   * tags.put("role", "worker");
   * memberlist.updateNode(Duration.ofSeconds(5));
   * }</pre>
   *
   * @return the previous value, or null if there was none
   * @throws NodeMetadataException if the name is reserved
   * @throws NullPointerException if the value is null
   */
  public abstract @Nullable String put(String name, String value);

  /**
   * Removes an application tag. As with {@link #put}, call {@link Memberlist#updateNode} afterwards
   * to announce the change.
   *
   * @return the previous value, or null if there was none
   */
  public abstract @Nullable String remove(String name);

  /** Returns a copy of the application tags. */
  public abstract Map<String, String> application();

  /**
   * Returns a copy of the tags to announce. Application tags take precedence over the starter's.
   */
  public abstract Map<String, String> all();
}
