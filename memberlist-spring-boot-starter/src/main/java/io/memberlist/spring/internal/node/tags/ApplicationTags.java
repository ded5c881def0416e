package io.memberlist.spring.internal.node.tags;

import io.memberlist.spring.autoconfigure.NodeTags;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The application's view of the {@link AnnouncedTags}. It is a bean of its own, so that a test can
 * replace it with a mock while the starter keeps its tags.
 */
public final class ApplicationTags extends NodeTags {

  private final AnnouncedTags tags;

  public ApplicationTags(AnnouncedTags tags) {
    this.tags = tags;
  }

  @Override
  public @Nullable String put(String name, String value) {
    return tags.put(name, value);
  }

  @Override
  public @Nullable String remove(String name) {
    return tags.remove(name);
  }

  @Override
  public Map<String, String> application() {
    return tags.application();
  }

  @Override
  public Map<String, String> all() {
    return tags.all();
  }
}
