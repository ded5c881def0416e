package io.memberlist.spring.internal.codec;

import io.memberlist.spring.internal.codec.Shape.Slot;
import io.memberlist.spring.internal.spi.Layout.Mask;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the copy of each element of a set or a map, without trying every pair and without the
 * application's {@code hashCode}. It hashes all that an element shows. If a mask has changed that,
 * it hashes what no mask can change, and as a last resort it tries all copies.
 */
final class Pairing {

  /** Tells whether the second value is a copy of the first. */
  interface Match {
    boolean test(@Nullable Object sent, @Nullable Object copy) throws Exception;
  }

  private final JsonView view;

  /** The beans that hold the present element, which may refer back to them. */
  private final Deque<Object> holders = new ArrayDeque<>();

  private final Hashes whole = new Hashes(true);
  private final Hashes unmasked = new Hashes(false);

  Pairing(JsonView view) {
    this.view = view;
  }

  void enter(Object sent, Object copy) {
    holders.push(sent);
    holders.push(copy);
  }

  void leave() {
    holders.pop();
    holders.pop();
  }

  boolean allArrive(Collection<?> all, Collection<?> copies, Slot at, Match match)
      throws Exception {
    var first = whole.index(copies, at);
    Map<Integer, List<@Nullable Object>> second = null;
    for (var each : all) {
      if (isAmong(each, first.get(whole.of(each, at)), match)) {
        continue;
      }
      second = second != null ? second : unmasked.index(copies, at);
      if (!isAmong(each, second.get(unmasked.of(each, at)), match)
          && !isAmong(each, copies, match)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isAmong(@Nullable Object sent, @Nullable Collection<?> copies, Match match)
      throws Exception {
    for (var each : copies != null ? copies : List.of()) {
      if (match.test(sent, each)) {
        return true;
      }
    }
    return false;
  }

  /** Numbers that an element likely shares with its copy, and with few others. */
  private final class Hashes {
    private final boolean withMasked;
    private final IdentityHashMap<Object, Integer> beans = new IdentityHashMap<>();

    Hashes(boolean withMasked) {
      this.withMasked = withMasked;
    }

    Map<Integer, List<@Nullable Object>> index(Collection<?> copies, Slot at) {
      holders.forEach(each -> beans.putIfAbsent(each, 0));
      var index = new HashMap<Integer, List<@Nullable Object>>();
      copies.forEach(each -> index.computeIfAbsent(of(each, at), _ -> new ArrayList<>()).add(each));
      return index;
    }

    int of(@Nullable Object value, Slot at) {
      if (value instanceof Map.Entry<?, ?> entry) {
        return of(entry.getKey(), at);
      }
      if (value == null || SimpleValues.include(value)) {
        return withMasked || !mayBeMasked(value, at) ? SimpleValues.hash(value) : 0;
      }
      var shape = view.shapeOf(value.getClass(), at.property());
      var elements = Differences.elementsOf(value);
      if (shape.layout().isCustom() || (!shape.isBean() && elements == null)) {
        return withMasked ? Arrays.hashCode(view.show(value)) : 0;
      }
      return elements != null
          ? elements.stream().mapToInt(each -> of(each, at)).sum()
          : of(value, shape);
    }

    private boolean mayBeMasked(@Nullable Object value, Slot at) {
      return at.mask() != Mask.NONE
          || at.isFormatted()
          || (value instanceof String && view.shapeOf(String.class, null).layout().isCustom());
    }

    private int of(Object bean, Shape shape) {
      var known = beans.putIfAbsent(bean, 0);
      if (known != null) {
        return known;
      }
      int hash = 0;
      for (var slot : shape.stored()) {
        var value = slot.ofCopy(bean);
        if (slot.mask() == Mask.NONE || (withMasked && slot.sources() == null)) {
          hash = 31 * hash + ofPart(value, slot);
        }
      }
      beans.put(bean, hash);
      return hash;
    }

    private int ofPart(@Nullable Object value, Slot slot) {
      if (slot.mask() == Mask.SERIALIZER && !SimpleValues.include(value)) {
        return 0; // The serializer may show only a part, and the rest may load itself.
      }
      try {
        return of(value, slot);
      } catch (RuntimeException _) {
        return 0; // A filter hides this part, and it cannot be loaded.
      }
    }
  }
}
