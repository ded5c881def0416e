package io.memberlist.spring.autoconfigure;

import io.memberlist.EventDelegate;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.SettingText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the other members in a file, one {@code name/host:port} per line, so that a restarted node
 * can find them without a seed. Members that leave are removed; failed members stay until their
 * record is pruned.
 *
 * <p>Thread-safe. Changes are written within a second, and when the application ends.
 */
public final class PeersFile implements EventDelegate, AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.join");

  private final Path file;
  private List<String> before;
  private final Map<String, String> peers = new TreeMap<>();
  private boolean changed;
  private boolean closed;

  /** Name of the own node, which is always the first to join. */
  private @Nullable String local;

  /** Creates an instance and reads the file, if it exists. */
  PeersFile(Path file) {
    this.file = file.toAbsolutePath();
    this.before = read(file);
  }

  private static List<String> read(Path file) {
    try {
      var text = SettingText.decode(Files.readAllBytes(file));
      return text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    } catch (NoSuchFileException e) {
      return List.of();
    } catch (IOException | RuntimeException e) {
      log.warn("{} cannot be read: {}", file, e.toString());
      return List.of();
    }
  }

  /** Returns the members known before the node started, for use as seeds. */
  synchronized Collection<String> before() {
    return before;
  }

  /** Records a member. The first call after each start is for the local node. */
  @Override
  public synchronized void notifyJoin(Node node) {
    if (local == null) {
      local = node.name();
    }
    if (node.name().equals(local) && !peers.isEmpty()) {
      before = List.copyOf(peers.values());
    }
    notifyUpdate(node);
  }

  @Override
  public synchronized void notifyUpdate(Node node) {
    if (!node.name().equals(local)) {
      var line = node.name() + "/" + node.addressText();
      writeSoon(!line.equals(peers.put(node.name(), line)));
    }
  }

  @Override
  public void notifyLeave(Node node) {
    if (node.state() == NodeState.LEFT) {
      notifyReap(node);
    }
  }

  @Override
  public synchronized void notifyReap(Node node) {
    writeSoon(peers.remove(node.name()) != null);
  }

  private void writeSoon(boolean change) {
    if (change && !changed && !closed) {
      changed = true;
      CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(this::write);
    }
  }

  private synchronized void write() {
    if (!changed) {
      return;
    }
    changed = false;
    try {
      var folder = file.getParent();
      if (folder != null && !Files.isDirectory(folder)) {
        Files.createDirectories(folder);
      }
      WholeFile.write(file, String.join("\n", peers.values()) + "\n");
    } catch (IOException e) {
      log.warn(
          "{} could not be written, so it still lists the previous members: {}",
          file,
          e.toString());
    }
  }

  /** Writes any pending change. */
  @Override
  public synchronized void close() {
    closed = true;
    write();
  }
}
