package io.memberlist.spring.internal.node.delegates;

import io.memberlist.Delegate;
import io.memberlist.broadcast.TransmitLimitedQueue;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the application's {@link Delegate} bean. An exception from the bean fails the start, update
 * or state exchange that called it. One from {@code notifyMsg} or {@code getBroadcasts} is only
 * logged.
 */
final class ApplicationDelegate implements Delegate {

  private final DelegateBean<Delegate> bean;

  ApplicationDelegate(DelegateBean<Delegate> bean) {
    this.bean = bean;
  }

  /** Returns the name of the bean. */
  String beanName() {
    return bean.name();
  }

  @Override
  public void beforeStart() {
    bean.target().beforeStart();
  }

  @Override
  public byte[] nodeMeta(int limit) {
    return Objects.requireNonNullElse(bean.target().nodeMeta(limit), new byte[0]);
  }

  @Override
  public void notifyMsg(byte[] message) {
    bean.run("notifyMsg", target -> target.notifyMsg(message));
  }

  @Override
  public List<byte[]> getBroadcasts(int overhead, int limit) {
    var messages = bean.getOrNull("getBroadcasts", target -> target.getBroadcasts(overhead, limit));
    return messages == null ? List.of() : messages;
  }

  @Override
  public @Nullable TransmitLimitedQueue broadcastQueue() {
    return bean.target().broadcastQueue();
  }

  @Override
  public byte[] localState(boolean join) {
    try {
      return Objects.requireNonNullElse(bean.target().localState(join), new byte[0]);
    } catch (Throwable e) {
      throw bean.wrapFailure("localState", e);
    }
  }

  @Override
  public void mergeRemoteState(byte[] state, boolean join) {
    try {
      bean.target().mergeRemoteState(state, join);
    } catch (Throwable e) {
      throw bean.wrapFailure("mergeRemoteState", e);
    }
  }
}
