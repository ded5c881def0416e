package io.memberlist.interop;

import io.memberlist.interop.ClusterNode.KeyOperation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** A member of a {@link Soak}, on a machine of its own. */
abstract class SoakMember implements AutoCloseable {

  /** What a member was told: somebody came, or went for the reason given, if any. */
  record Change(boolean came, String member, String reason) {}

  /** What a process holds; heap in bytes after a collection. */
  record Usage(long heap, long threads, long descriptors) {}

  final String name;
  final String address;

  /** Whom it takes for a member, itself included. */
  final Set<String> view = new TreeSet<>();

  SoakMember(String name, String address) {
    this.name = name;
    this.address = address;
    view.add(name);
  }

  /** What it was told since the last call. */
  final List<Change> takeChanges() {
    var changes = news();
    for (var change : changes) {
      if (change.came) {
        view.add(change.member);
      } else {
        view.remove(change.member);
      }
    }
    return changes;
  }

  protected abstract List<Change> news();

  abstract long pid();

  abstract boolean isAlive();

  /** Says goodbye and ends. */
  abstract void leave();

  /** Changes its keyring. */
  abstract void keyring(KeyOperation operation, String key);

  protected abstract long heap();

  final void signal(String signal) {
    ExternalProcess.signal(pid(), signal);
  }

  final Usage usage() {
    return new Usage(heap(), count("task"), count("fd"));
  }

  /** Entries of a folder that Linux keeps for each process. */
  private long count(String folder) {
    try (var entries = Files.list(Path.of("/proc", Long.toString(pid()), folder))) {
      return entries.count();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** As {@code kill -9} does. */
  @Override
  public abstract void close();
}
