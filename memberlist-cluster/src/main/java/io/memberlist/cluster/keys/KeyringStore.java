package io.memberlist.cluster.keys;

import io.memberlist.Keyring;
import java.io.IOException;

/** Keeps the keys that a member will have at its next start. */
@FunctionalInterface
public interface KeyringStore {

  /**
   * Replaces the stored keys durably. It is called before the running node gets them, and may
   * block.
   *
   * @throws IOException to refuse the call; its message is shown to the caller
   */
  void save(Keyring keys) throws IOException;
}
