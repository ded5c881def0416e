package io.memberlist.research.measure;

import io.memberlist.Delegate;
import java.nio.ByteBuffer;

/** A delegate that returns different node metadata on every call. */
final class ChangingMetadata implements Delegate {

  private long asked;

  @Override
  public byte[] nodeMeta(int limit) {
    return ByteBuffer.allocate(Long.BYTES).putLong(++asked).array();
  }
}
