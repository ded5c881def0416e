package io.memberlist.spring.internal.config;

import io.memberlist.internal.DefaultBacklog;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.unit.DataSize;

/** Shrinks the default channel backlog on a small heap, leaving room for the largest message. */
final class BacklogSize {

  private static final String PROPERTY = "memberlist.channels.backlog-bytes";

  private static final List<String> MAX_SIZES =
      List.of("memberlist.cluster-events.max-size", "memberlist.requests.max-size");

  private static final DataSize DEFAULT_MAX_SIZE = DataSize.ofMegabytes(1);

  /** An allowance for message headers, which not every {@code max-size} property counts. */
  private static final int HEADER_BYTES = 1024;

  private BacklogSize() {}

  /** Returns the backlog size for a small heap, or null to keep the property's value. */
  static @Nullable Integer unlessSet(DataSize value, Environment environment, long heapBytes) {
    if (value.toBytes() != DefaultBacklog.USUAL_BYTES
        || DefaultBacklog.bytes(heapBytes, 0) == DefaultBacklog.USUAL_BYTES) {
      return null;
    }
    var binder = Binder.get(environment);
    if (binder.bind(PROPERTY, DataSize.class).isBound()) {
      return null;
    }
    long largest = 0;
    for (var name : MAX_SIZES) {
      var size = binder.bind(name, DataSize.class).orElseGet(() -> DEFAULT_MAX_SIZE);
      largest = Math.max(largest, size.toBytes());
    }
    return DefaultBacklog.bytes(heapBytes, largest + HEADER_BYTES);
  }
}
