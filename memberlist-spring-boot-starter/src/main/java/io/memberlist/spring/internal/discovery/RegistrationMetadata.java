package io.memberlist.spring.internal.discovery;

import io.memberlist.spring.autoconfigure.NodeTags;
import io.memberlist.spring.internal.node.tags.AnnouncedTags;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The local instance's metadata, as a map that writes through to the node's tags. Libraries add
 * entries here without knowing the tags' size limit, so an entry that does not fit is left out and
 * fails nothing. Thread-safe; an iterator reads a snapshot.
 */
final class RegistrationMetadata extends AbstractMap<String, String> {

  private final AnnouncedTags tags;
  private final Runnable announce;

  RegistrationMetadata(AnnouncedTags tags, Runnable announce) {
    this.tags = tags;
    this.announce = announce;
  }

  private Map<String, String> snapshot() {
    return MemberlistServiceInstance.metadata(tags.all());
  }

  /** Sets an entry, or removes it if the value is null. */
  @Override
  public @Nullable String put(String name, @Nullable String value) {
    if (name.startsWith(NodeTags.RESERVED)) {
      throw new IllegalArgumentException(
          "The metadata name '%s' is reserved. Use a name that does not begin with '%s'."
              .formatted(name, NodeTags.RESERVED));
    }
    if (value == null) {
      return remove(name);
    }
    var before = get(name);
    if (tags.announceIfRoom(name, value)) {
      announce.run();
    }
    return before;
  }

  @Override
  public @Nullable String remove(Object key) {
    var before = get(key);
    if (key instanceof String name) {
      tags.remove(name); // even if it is not in the map, where it would appear once there is room
    }
    if (before != null) {
      announce.run();
    }
    return before;
  }

  @Override
  public Set<Entry<String, String>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public Iterator<Entry<String, String>> iterator() {
        return new Entries();
      }

      @Override
      public int size() {
        return snapshot().size();
      }
    };
  }

  private final class Entries implements Iterator<Entry<String, String>> {
    private final Iterator<Entry<String, String>> entries = snapshot().entrySet().iterator();
    private @Nullable String current;

    @Override
    public boolean hasNext() {
      return entries.hasNext();
    }

    @Override
    public Entry<String, String> next() {
      var entry = entries.next();
      current = entry.getKey();
      return new SimpleEntry<>(entry) {
        private static final long serialVersionUID = 1;

        @Override
        public String setValue(String value) {
          put(getKey(), value);
          return super.setValue(value);
        }
      };
    }

    @Override
    public void remove() {
      if (current == null) {
        throw new IllegalStateException("Call next() first.");
      }
      RegistrationMetadata.this.remove(current);
      current = null;
    }
  }
}
