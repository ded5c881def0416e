package io.memberlist.spring.internal.codec;

import io.memberlist.spring.internal.codec.Shape.Slot;
import io.memberlist.spring.internal.spi.Layout.Mask;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ObjectUtils;

/**
 * Hashes what an element shows, without the application's {@code hashCode}, and without touching
 * what its JSON leaves out. A fingerprint has one hash for each name of a property. The names
 * within nested objects begin with a dot, whatever their depth.
 */
final class Fingerprints {

  private static final String ELEMENT = "";

  private final JsonView view;

  /** Each bean is hashed once, since elements may share it, and beans may form cycles. */
  private final IdentityHashMap<Object, Map<String, Long>> beans = new IdentityHashMap<>();

  /** The properties that a filter may leave out, but that some copy has. Others stay untouched. */
  private final Set<Slot> arriving = Collections.newSetFromMap(new IdentityHashMap<>());

  private boolean inCopy;

  Fingerprints(JsonView view) {
    this.view = view;
  }

  /** The copies of a set must be hashed before its elements. */
  Map<String, Long> of(@Nullable Object element, Slot at, boolean isCopy) {
    inCopy = isCopy;
    var hashes = new HashMap<String, Long>();
    add(element, at, ELEMENT, 0, hashes);
    return hashes;
  }

  /** Adds a value of the named property. Its place tells equal values in one element apart. */
  private void add(
      @Nullable Object value, Slot at, String name, long place, Map<String, Long> hashes) {
    if (value == null) {
      return;
    }
    if (SimpleValues.include(value)) {
      hashes.merge(name, mix(place, SimpleValues.hash(value)), Long::sum);
      return;
    }
    if (value instanceof Map.Entry<?, ?> entry) {
      var key = entry.getKey();
      add(key, at, name + "[key]", place, hashes);
      long below =
          mix(place, key != null && SimpleValues.include(key) ? SimpleValues.hash(key) : 0);
      add(entry.getValue(), at, name, below, hashes);
      return;
    }
    var shape = view.shapeOf(value.getClass(), at.property());
    var elements = Differences.elementsOf(value);
    if (elements == null) {
      // An odd factor keeps a sum a sum, in which no bit is lost.
      ofObject(value, shape)
          .forEach((inner, hash) ->
              hashes.merge(within(name, inner), hash * (2 * place + 1), Long::sum));
    } else if (Shape.isOfPlatform(value.getClass()) || !shape.layout().isCustom()) {
      // Any other may load itself. Jackson's module for Hibernate has a say in all collections.
      boolean ordered = value instanceof List || value instanceof Object[];
      int position = 0;
      for (var each : elements) {
        add(each, at, name, mix(place, ordered ? ++position : 0), hashes);
      }
    }
  }

  private static String within(String outer, String inner) {
    return outer.equals(ELEMENT) || inner.startsWith(".") ? inner : "." + inner;
  }

  private Map<String, Long> ofObject(Object value, Shape shape) {
    var known = beans.putIfAbsent(value, Map.of());
    if (known != null) {
      return known;
    }
    var hashes = new HashMap<String, Long>();
    if (!shape.isBean()) {
      // Named as a bean's properties, because the copy of a lazy entity is a bean.
      var json = view.dataOf(view.show(value));
      (json instanceof Map<?, ?> fields ? fields : Collections.singletonMap(ELEMENT, json))
          .forEach((name, each) -> addProperty(each, Slot.ROOT, String.valueOf(name), hashes));
    }
    for (var slot : shape.isBean() ? shape.stored() : List.<Slot>of()) {
      var name = Objects.requireNonNullElse(slot.jsonName(), slot.name());
      var part = slot.sources() == null ? slot.ofCopy(value) : null;
      if (SimpleValues.include(part) || !view.mayLeaveOut(part, slot)) {
        addProperty(part, slot, name, hashes);
      } else if (slot.mask() == Mask.SERIALIZER) {
        var json = view.dataOf(view.show(value)) instanceof Map<?, ?> all ? all.get(name) : null;
        addProperty(json, Slot.ROOT, name, hashes);
      } else {
        if (inCopy && !ObjectUtils.isEmpty(part)) {
          arriving.add(slot);
        }
        addProperty(arriving.contains(slot) ? part : null, slot, name, hashes);
      }
    }
    beans.put(value, hashes);
    return hashes;
  }

  private void addProperty(@Nullable Object value, Slot at, String name, Map<String, Long> hashes) {
    add(value, at, name, name.hashCode(), hashes);
  }

  /** Spreads the bits, so that the sums of different values rarely meet. */
  private static long mix(long place, int hash) {
    return new SplittableRandom(place * Integer.MAX_VALUE + hash).nextLong();
  }
}
