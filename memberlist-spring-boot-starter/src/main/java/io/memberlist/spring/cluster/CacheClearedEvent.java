package io.memberlist.spring.cluster;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.memberlist.channel.Gap;
import org.springframework.context.ApplicationEvent;

/**
 * Published after this instance has cleared a shared cache, because it may have missed evictions. A
 * listener can load the cache again. Listeners run one at a time on a thread of their own, so a
 * slow one delays neither evictions nor cluster events.
 *
 * <p>Without such a listener, a failure spares the caches that are not known to load a missing
 * entry again. <b>With one, it clears all shared caches</b>, so fill each of those tables again.
 *
 * <p>It is also published with {@link Gap.Cause#NOT_OPEN} if a cache with a loader held entries
 * when the node started, and with {@link Gap.Cause#DROPPED} if another instance has evicted more
 * keys than it could keep. It is not published for a clear that the application asks for, here or
 * on another instance.
 *
 * <p>The failure of an instance of <em>another</em> application clears the caches only if both
 * applications list theirs in {@code memberlist.cache-eviction.caches}.
 *
 * <p>If other instances report that this one missed a particular eviction from an instance that has
 * since stopped, only the affected cache is cleared. The cause is then {@link
 * Gap.Cause#SENDER_FAILED}.
 *
 * <p>An instance that may have missed evictions clears each cache at most once a second.
 */
public final class CacheClearedEvent extends ApplicationEvent {
  private static final long serialVersionUID = 1L;

  private final String cacheName;
  private final Gap.Cause cause;

  /** Creates an event. Applications need this only to test their listeners. */
  public CacheClearedEvent(Object source, String cacheName, Gap.Cause cause) {
    super(source);
    this.cacheName = cacheName;
    this.cause = cause;
  }

  @JsonIgnore
  @Override
  public Object getSource() {
    return super.getSource();
  }

  /** Returns the name of the cache, or of Hibernate's region. */
  public String getCacheName() {
    return cacheName;
  }

  /** Returns why evictions may be missing. */
  public Gap.Cause getCause() {
    return cause;
  }

  @Override
  public String toString() {
    return "CacheClearedEvent[cacheName=" + cacheName + ", cause=" + cause + "]";
  }
}
