package io.memberlist.join;

import io.memberlist.EventDelegate;
import io.memberlist.JoinResult;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.internal.file.WholeFile;
import io.memberlist.internal.guard.CleanThreads;
import io.memberlist.internal.net.FormerMember;
import io.memberlist.internal.text.SettingText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the other members in a file, one {@code name/host:port} per line, so that a restarted node
 * can find them without a seed. Set it as the node's event delegate, and join with {@link
 * #withSeeds}.
 *
 * <p>Members that leave are removed at once, and failed members when their record is pruned. Those
 * that have left since the last join of a member are kept in a second file, whose name ends in
 * {@code .left}, so that the nodes find each other after an orderly stop of all.
 *
 * <p>Changes are written within a second, and by {@link #close()}. A file that cannot be read or
 * written causes a warning, never an exception. Thread-safe.
 */
public final class PeersFile implements EventDelegate, AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.join");

  private final Object writeLock = new Object();
  private final CleanThreads threads = CleanThreads.withCurrentLoader();
  private final Path file;
  private final EventDelegate next;
  private final Map<String, String> lines = new TreeMap<>();

  /** The lines of the members that have left since another one last joined, by name. */
  private final Map<String, String> lastToLeave = new TreeMap<>();

  private List<String> formerMembers;
  private boolean dirty;
  private boolean closed;

  /** The local node is always the first to join. */
  private @Nullable String localName;

  /** Where the local node was when it left. One that is renamed at its join returns there. */
  private @Nullable String leftAt;

  private PeersFile(Path file, EventDelegate next) {
    this.file = file.toAbsolutePath();
    this.next = next;
    formerMembers = read(file);
    if (Files.isRegularFile(file)) { // Whoever deletes the file wants all members forgotten.
      for (var line : read(fileOfLeavers())) {
        int slash = line.lastIndexOf('/');
        if (slash > 0) {
          lastToLeave.put(line.substring(0, slash), line);
        }
      }
    }
  }

  /** A file of their own, because in format 1 every line is a member to wait for. */
  private Path fileOfLeavers() {
    return file.resolveSibling(file.getFileName() + ".left");
  }

  /** Reads the file, if it exists. Missing folders are created when it is first written. */
  public static PeersFile open(Path file) {
    return open(file, new EventDelegate() {});
  }

  /**
   * Like {@link #open(Path)}, for an application that has an event delegate of its own.
   *
   * @param next receives every event after this instance
   */
  public static PeersFile open(Path file, EventDelegate next) {
    return new PeersFile(file, next);
  }

  private static List<String> read(Path file) {
    try {
      var text = SettingText.decode(Files.readAllBytes(file));
      return text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    } catch (NoSuchFileException _) {
      return List.of();
    } catch (IOException | RuntimeException e) {
      log.warn("{} cannot be read: {}", file, e.toString());
      return List.of();
    }
  }

  /** Returns the members that were known before the node last left or started, as in the file. */
  public synchronized List<String> formerMembers() {
    return formerMembers;
  }

  /**
   * Returns the given seeds followed by the former members, as the argument for a join. Each former
   * member is marked, so that the node joins it only if it still answers to its name: its address
   * may belong to another cluster by now. A line without a name counts as a seed.
   *
   * <p>The last members that left come last, with another mark. A join tries them in the
   * background, and neither waits for them nor reports them.
   */
  public synchronized List<String> withSeeds(Collection<String> seeds) {
    var all = new LinkedHashSet<>(seeds);
    for (var member : formerMembers()) {
      if (!all.contains(member)) {
        all.add(FormerMember.mark(member));
      }
    }
    lastToLeave.values().stream()
        .filter(member -> !formerMembers.contains(member))
        .forEach(member -> all.add(FormerMember.markLeft(member)));
    return List.copyOf(all);
  }

  @Override
  public void notifyJoin(Node node) {
    detectStart(node);
    change(() -> !node.name().equals(localName) && forgetLeavers());
    put(node);
    next.notifyJoin(node);
  }

  @Override
  public void notifyUpdate(Node node) {
    put(node);
    next.notifyUpdate(node);
  }

  @Override
  public void notifyLeave(Node node) {
    if (node.state() == NodeState.LEFT) {
      change(() -> moveToLeavers(node.name()));
      detectLeave(node);
    }
    next.notifyLeave(node);
  }

  @Override
  public void notifyReap(Node node) {
    remove(node);
    next.notifyReap(node);
  }

  @Override
  public void notifySuspect(Node node, List<String> accusers) {
    next.notifySuspect(node, accusers);
  }

  @Override
  public void notifyRecover(Node node) {
    next.notifyRecover(node);
  }

  @Override
  public void notifyRejoin(JoinResult result) {
    next.notifyRejoin(result);
  }

  @Override
  public void notifyFailure(Throwable why) {
    next.notifyFailure(why);
  }

  private synchronized void detectStart(Node joined) {
    if (localName == null
        || joined.name().equals(localName)
        || joined.addressText().equals(leftAt)) {
      localName = joined.name();
      leftAt = null;
    }
    if (joined.name().equals(localName)) {
      keepForNextJoin();
    }
  }

  private synchronized void detectLeave(Node left) {
    if (left.name().equals(localName)) {
      leftAt = left.addressText();
      keepForNextJoin(); // The event of the next start may come after the join has begun.
    }
  }

  /** A node that restarts within one process looks for the members that it knew last. */
  private void keepForNextJoin() {
    if (!lines.isEmpty()) {
      formerMembers = List.copyOf(lines.values());
    }
  }

  /** A name with a line break is left out, because its first part would be read as a seed. */
  private void put(Node node) {
    var line = node.name() + "/" + node.addressText();
    change(() ->
        !node.name().equals(localName)
            && line.lines().count() == 1
            && !line.equals(lines.put(node.name(), line)));
  }

  private boolean moveToLeavers(String name) {
    var line = lines.remove(name);
    if (line != null) {
      lastToLeave.put(name, line);
    }
    return line != null;
  }

  private boolean forgetLeavers() {
    boolean any = !lastToLeave.isEmpty();
    lastToLeave.clear();
    return any;
  }

  private void remove(Node node) {
    change(() -> lines.remove(node.name()) != null);
  }

  /** Applies an edit, which returns whether it has changed the lines. */
  private void change(BooleanSupplier edit) {
    synchronized (this) {
      if (!edit.getAsBoolean() || dirty || closed) {
        return;
      }
      dirty = true;
    }
    scheduleWrite();
  }

  /** Writes at once if the JDK cannot start its timer thread, so the caller must hold no lock. */
  private void scheduleWrite() {
    try {
      CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, this::startWrite).execute(this::write);
    } catch (OutOfMemoryError _) {
      write();
    }
  }

  /** Runs on the JDK's timer thread, which is shared and so must not wait for a disk. */
  private void startWrite(Runnable write) {
    try {
      // Not the common pool: after one failure, it queues further tasks without starting a worker.
      threads.newThread("memberlist-peers-file", write).start();
    } catch (OutOfMemoryError _) {
      scheduleWrite();
    }
  }

  /** Syncing can be slow, so it holds another lock than the one that the events need. */
  private void write() {
    synchronized (writeLock) {
      String members;
      String leavers;
      synchronized (this) {
        if (!dirty) {
          return;
        }
        dirty = false;
        members = String.join("\n", lines.values()) + "\n";
        leavers = String.join("\n", lastToLeave.values()) + "\n";
      }
      write(members);
      writeLeavers(leavers);
    }
  }

  /** A failure is no warning, since only the first file may be writable, as in a container. */
  private void writeLeavers(String text) {
    try {
      if (text.isBlank()) {
        Files.deleteIfExists(fileOfLeavers());
      } else {
        WholeFile.write(fileOfLeavers(), text);
      }
    } catch (IOException e) {
      log.info("{} could not be written: {}", fileOfLeavers(), e.toString());
    }
  }

  private void write(String text) {
    try {
      var folder = file.getParent();
      if (folder != null && !Files.isDirectory(folder)) {
        Files.createDirectories(folder);
      }
      WholeFile.write(file, text);
    } catch (IOException e) {
      log.warn(
          "{} could not be written, so it still lists the previous members: {}",
          file,
          e.toString());
    }
  }

  /** Writes any pending change. Later changes are not written. */
  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    write();
  }
}
