package io.memberlist.spring.internal.node.tags;

import static io.memberlist.Memberlist.Status.RUNNING;

import io.memberlist.Memberlist;
import io.memberlist.NodeMetadataException;
import io.memberlist.Tags;
import io.memberlist.channel.Channel;
import io.memberlist.cluster.internal.NodeExecutor;
import io.memberlist.internal.UntrustedText;
import io.memberlist.spring.autoconfigure.NodeTags;
import io.memberlist.spring.internal.instances.ServiceTags;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Keeps the application's tags beside the starter's, and makes the node's metadata of them. */
public final class AnnouncedTags {

  private static final int MAX_BYTES = 512;
  private static final int TAGS_IN_MESSAGE = 3;
  private static final int MAP_HEADER_BYTES = 2;

  private final Map<String, String> application = new LinkedHashMap<>();
  private final Map<String, String> starter = new LinkedHashMap<>();
  private final Map<String, String> optional = new LinkedHashMap<>();
  private final Set<String> omitted = new HashSet<>();
  private Map<String, String> configured;
  private @Nullable Map<String, String> accepted;
  private final List<Runnable> callbacks = new CopyOnWriteArrayList<>();
  private volatile boolean replaced;

  // Transient, so that a JSON mapper that reads fields does not reach the node.
  private transient @Nullable Memberlist watched;
  private transient @Nullable NodeExecutor timers;
  private transient Channel.@Nullable Timer warning;

  /** Creates an instance with the given initial application tags. */
  public AnnouncedTags(Map<String, String> tags) {
    application.putAll(tags);
    configured = new LinkedHashMap<>(tags);
  }

  /**
   * Checks the names of the application's tags.
   *
   * @throws NodeMetadataException if one is reserved
   */
  public synchronized void requireNoneReserved() {
    application.keySet().forEach(AnnouncedTags::requireNotReserved);
  }

  private static void requireNotReserved(String name) {
    if (name.startsWith(NodeTags.RESERVED)) {
      throw new NodeMetadataException("Tag '" + name + "' is reserved.", 0, MAX_BYTES);
    }
  }

  public synchronized @Nullable String put(String name, String value) {
    Objects.requireNonNull(
        value, () -> "Tag '" + name + "' needs a value; call remove to drop it.");
    requireNotReserved(name);
    optional.remove(name);
    var before = application.put(name, value);
    updateWarning();
    return before;
  }

  public synchronized @Nullable String remove(String name) {
    if (!name.startsWith(NodeTags.RESERVED)) {
      optional.remove(name);
    }
    var before = application.remove(name);
    updateWarning();
    return before;
  }

  /**
   * Sets the node that schedules the warning about tag changes that were not announced. It must not
   * be a simulated node, because the warning is scheduled while holding this object's monitor,
   * which can deadlock with the simulator's lock.
   */
  public synchronized void announcedBy(Memberlist node) {
    watched = node;
  }

  /**
   * Schedules a warning when the application changes a tag without announcing it, and cancels the
   * warning once no such change remains.
   */
  private void updateWarning() {
    boolean announced = accepted == null || accepted.equals(application);
    if (announced && warning != null) {
      warning.cancel();
      warning = null;
    } else if (!announced && warning == null && watched != null && watched.status() == RUNNING) {
      try {
        timers = timers != null ? timers : NodeExecutor.open(watched, "memberlist.tags");
        warning = timers.schedule(Duration.ofSeconds(30), this::warnOnce);
      } catch (IllegalStateException | UnsupportedOperationException _) {
        watched = null; // Skip the warning: its timer needs a channel, which this node lacks.
      }
    }
  }

  private synchronized void warnOnce() {
    var last = Objects.requireNonNull(accepted);
    var names = new TreeSet<>(application.keySet());
    names.addAll(last.keySet());
    names.removeIf(name -> Objects.equals(application.get(name), last.get(name)));
    if (!names.isEmpty() && watched != null && watched.status() == RUNNING) {
      watched = null;
      var text = "Changes to the tags {} have not been announced for 30 s: call {}";
      LoggerFactory.getLogger("io.memberlist.spring.discovery")
          .warn(text, names, "Memberlist.updateNode after NodeTags.put or remove");
    }
  }

  /** Sets a starter tag, or removes it if the value is null. Returns whether the tag changed. */
  public synchronized boolean announce(String name, @Nullable String value) {
    var before = value == null ? starter.remove(name) : starter.put(name, value);
    return value == null ? before != null : !value.equals(before);
  }

  /**
   * Like {@link #announce}, but the tag is omitted while it would exceed the metadata size limit.
   * Otherwise it takes the place of another tag of that name, until the application changes that
   * one.
   */
  public synchronized boolean announceIfRoom(String name, @Nullable String value) {
    var before = value == null ? optional.remove(name) : optional.put(name, value);
    return !Objects.equals(before, value);
  }

  /**
   * Applies the changes in a refreshed {@code memberlist.tags}. Changes that the application has
   * made to other tags are kept.
   *
   * @return whether anything changed
   * @throws NodeMetadataException if a name is reserved or the tags do not fit; nothing changes
   */
  public synchronized boolean reconfigure(Map<String, String> tags) {
    if (tags.equals(configured)) {
      return false;
    }
    tags.keySet().forEach(AnnouncedTags::requireNotReserved);
    var before = application();
    application.keySet().removeIf(name -> configured.containsKey(name) && !tags.containsKey(name));
    tags.forEach((name, value) -> {
      if (!value.equals(configured.get(name))) {
        application.put(name, value);
      }
    });
    try {
      requireRoom();
    } catch (NodeMetadataException e) {
      application.clear();
      application.putAll(before);
      throw e;
    }
    optional.keySet().removeIf(name -> !Objects.equals(configured.get(name), tags.get(name)));
    configured = new LinkedHashMap<>(tags);
    return !application.equals(before);
  }

  /**
   * Checks that the tags fit into the metadata, including the tag that is added while the
   * application refuses traffic, but not those set by {@link #announceIfRoom}.
   *
   * @throws NodeMetadataException if they do not
   */
  synchronized void requireRoom() {
    var tags = new LinkedHashMap<>(starter);
    tags.putAll(application);
    tags.put(ServiceTags.UP, "0");
    encode(tags, MAX_BYTES);
  }

  public synchronized Map<String, String> application() {
    return new LinkedHashMap<>(application);
  }

  public synchronized Map<String, String> all() {
    var all = new LinkedHashMap<>(starter);
    all.putAll(application);
    // The starter's optional tags get room first, because calls depend on them.
    optional.entrySet().stream()
        .sorted(Comparator.comparing(tag -> !tag.getKey().startsWith(NodeTags.RESERVED)))
        .forEachOrdered(tag -> putIfRoom(all, tag.getKey(), tag.getValue()));
    return all;
  }

  /** Sets the application's name, the start and the tag by which members notice a restart. */
  synchronized void beginLife(String name) {
    starter.put(ServiceTags.APP, name);
    starter.put(ServiceTags.SINCE, Long.toString(System.currentTimeMillis()));
    // A new generator, because a process that is restored from a checkpoint would repeat an old
    // one.
    starter.put(ServiceTags.LIFE, HexFormat.of().toHexDigits(new Random().nextInt()));
  }

  /** Returns the tags that an instance needs, whatever else its metadata says. */
  synchronized Map<String, String> identity() {
    var identity = new LinkedHashMap<>(starter);
    identity
        .keySet()
        .retainAll(
            List.of(ServiceTags.APP, ServiceTags.SINCE, ServiceTags.LIFE, ServiceTags.CACHES));
    return identity;
  }

  private void putIfRoom(Map<String, String> tags, String name, String value) {
    var with = new LinkedHashMap<>(tags);
    with.put(name, value);
    if (Tags.encode(with).length <= MAX_BYTES) {
      tags.put(name, value);
    } else if (omitted.add(name)) {
      LoggerFactory.getLogger("io.memberlist.spring.discovery")
          .warn(
              "Tag '{}' is not announced, because all tags together may take only {} bytes:"
                  + " shorten it or 'memberlist.tags' to make room",
              UntrustedText.escape(name),
              MAX_BYTES);
    }
  }

  /**
   * Registers a callback that runs before each read of the node's metadata, including at startup.
   * The callback may set starter tags.
   */
  public void beforeAnnouncing(Runnable preparation) {
    callbacks.add(preparation);
  }

  /** Runs the callbacks that bring the starter's tags up to date. */
  public void refresh() {
    callbacks.forEach(Runnable::run);
  }

  /**
   * Returns the metadata for an announcement. If the supplier rejects the tags, this restores the
   * last accepted application tags, so that the rejected ones cannot block a later announcement
   * such as a change of readiness.
   */
  public synchronized byte[] acceptOrUndo(Supplier<byte[]> metadata) {
    try {
      var meta = metadata.get();
      accepted = application();
      return meta;
    } catch (NodeMetadataException e) {
      if (accepted != null) {
        application.clear();
        application.putAll(accepted);
      }
      throw e;
    } finally {
      updateWarning();
    }
  }

  /** Returns whether a Delegate bean supplies the node's metadata in place of these tags. */
  public boolean replacedByDelegate() {
    return replaced;
  }

  public void replacedByDelegate(boolean value) {
    replaced = value;
  }

  /**
   * Encodes all tags as metadata.
   *
   * @throws NodeMetadataException if they exceed {@code limit} bytes; it names the largest tags
   */
  public byte[] encode(int limit) {
    return encode(all(), limit);
  }

  static byte[] encode(Map<String, String> tags, int limit) {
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
