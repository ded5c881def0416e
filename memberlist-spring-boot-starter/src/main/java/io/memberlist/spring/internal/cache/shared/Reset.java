package io.memberlist.spring.internal.cache.shared;

import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.cluster.internal.eviction.KeyText;
import io.memberlist.spring.internal.cache.keys.KeyCodec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A clear of all caches of a manager, including those that only other instances have created.
 *
 * @param manager the manager's bean name, or empty for all managers
 * @param skipped the caches whose own clears have been sent or spared
 */
record Reset(String manager, ClearKind kind, Collection<String> skipped) {

  /** The kind of the first part if tables are spared. */
  private static final String ONLY_COPIES = "copies";

  /** Takes the place of a manager's name in a clear of one cache, so that no manager matches. */
  private static final KeyText ONE_CACHE = new KeyText("cache", "&");

  /** Returns a clear of one cache that each receiver spares for as long as it is a table there. */
  static Eviction ofCopiesIn(String cache) {
    return Eviction.reset(List.of(ONE_CACHE, new KeyText("", cache)));
  }

  /** Returns the name that {@link #ofCopiesIn} was given, or null for the scope of a manager. */
  static @Nullable String cacheOf(List<KeyText> scope) {
    return scope.getFirst().equals(ONE_CACHE) ? scope.getLast().text() : null;
  }

  static Reset of(List<KeyText> scope) {
    var first = scope.getFirst();
    var kind = first.kind().equals(ONLY_COPIES) ? ClearKind.COMMON_CODE : ClearKind.CHANGE;
    return new Reset(first.text(), kind, scope.stream().skip(1).map(KeyText::text).toList());
  }

  Eviction toEviction() {
    var scope = new ArrayList<KeyText>();
    scope.add(new KeyText(kind == ClearKind.COMMON_CODE ? ONLY_COPIES : "", manager));
    int length = manager.length();
    for (var name : skipped) {
      length += name.length() + 8; // A name that is left out costs only a second clear.
      if (length < KeyCodec.LONGEST_TEXT) {
        scope.add(new KeyText("", name));
      }
    }
    return Eviction.reset(scope);
  }
}
