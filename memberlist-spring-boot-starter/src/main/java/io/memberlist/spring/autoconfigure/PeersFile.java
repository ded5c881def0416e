package io.memberlist.spring.autoconfigure;

import io.memberlist.EventDelegate;
import io.memberlist.Internal;
import io.memberlist.Node;
import java.nio.file.Path;

/**
 * The bean for {@code memberlist.rejoin.peers-file}. See {@link io.memberlist.join.PeersFile}.
 *
 * @hidden
 */
@Internal
public final class PeersFile implements EventDelegate, AutoCloseable {

  final io.memberlist.join.PeersFile delegate;

  PeersFile(Path file) {
    delegate = io.memberlist.join.PeersFile.open(file);
  }

  @Override
  public void notifyJoin(Node node) {
    delegate.notifyJoin(node);
  }

  @Override
  public void notifyUpdate(Node node) {
    delegate.notifyUpdate(node);
  }

  @Override
  public void notifyLeave(Node node) {
    delegate.notifyLeave(node);
  }

  @Override
  public void notifyReap(Node node) {
    delegate.notifyReap(node);
  }

  /** Writes any pending change. */
  @Override
  public void close() {
    delegate.close();
  }
}
