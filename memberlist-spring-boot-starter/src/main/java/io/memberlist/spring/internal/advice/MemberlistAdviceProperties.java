package io.memberlist.spring.internal.advice;

import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Properties {@code memberlist.advice.*}: the advice, a log message that lists what may break when
 * the application runs as several instances.
 */
@ConfigurationProperties("memberlist.advice")
public class MemberlistAdviceProperties {

  /**
   * Whether to log advice when a second instance appears. The advice lists state and jobs that are
   * still local to each instance.
   */
  private boolean enabled = true;

  /** Whether the advice reports HTTP sessions that are kept in memory. */
  private boolean sessions = true;

  /** Whether the advice reports the use of SockJS. */
  private boolean sockjs = true;

  /** Whether the advice reports scheduled methods that run on every instance. */
  private boolean scheduled = true;

  /** Whether the advice reports local caches that are not shared. */
  private boolean caches = true;

  /**
   * Whether the advice reports a simple STOMP broker whose messages are not relayed to other
   * instances.
   */
  private boolean broker = true;

  /** Whether the advice reports an embedded database. */
  private boolean database = true;

  /** Whether the advice reports classes that schedule jobs in code. */
  private boolean scheduledInCode = true;

  /** Whether the advice reports Quartz schedulers that have jobs and are not clustered. */
  private boolean quartz = true;

  /**
   * Whether the advice reports the application's own Caffeine, Guava and Ehcache caches, and its
   * own CacheManager classes.
   */
  private boolean ownCaches = true;

  /** Whether the advice reports handlers that return an SseEmitter. */
  private boolean sse = true;

  /**
   * Names of jobs, caches and beans to omit from the advice, exactly as it prints them. A class
   * name also covers the methods and fields of that class.
   */
  private List<String> ignore = new ArrayList<>();

  public boolean isEnabled() {
    return enabled;
  }

  public void setEnabled(boolean enabled) {
    this.enabled = enabled;
  }

  public boolean isSessions() {
    return sessions;
  }

  public void setSessions(boolean sessions) {
    this.sessions = sessions;
  }

  public boolean isSockjs() {
    return sockjs;
  }

  public void setSockjs(boolean sockjs) {
    this.sockjs = sockjs;
  }

  public boolean isScheduled() {
    return scheduled;
  }

  public void setScheduled(boolean scheduled) {
    this.scheduled = scheduled;
  }

  public boolean isCaches() {
    return caches;
  }

  public void setCaches(boolean caches) {
    this.caches = caches;
  }

  public boolean isBroker() {
    return broker;
  }

  public void setBroker(boolean broker) {
    this.broker = broker;
  }

  public boolean isDatabase() {
    return database;
  }

  public void setDatabase(boolean database) {
    this.database = database;
  }

  public boolean isScheduledInCode() {
    return scheduledInCode;
  }

  public void setScheduledInCode(boolean scheduledInCode) {
    this.scheduledInCode = scheduledInCode;
  }

  public boolean isQuartz() {
    return quartz;
  }

  public void setQuartz(boolean quartz) {
    this.quartz = quartz;
  }

  public boolean isOwnCaches() {
    return ownCaches;
  }

  public void setOwnCaches(boolean ownCaches) {
    this.ownCaches = ownCaches;
  }

  public boolean isSse() {
    return sse;
  }

  public void setSse(boolean sse) {
    this.sse = sse;
  }

  public List<String> getIgnore() {
    return ignore;
  }

  public void setIgnore(List<String> ignore) {
    this.ignore = ignore;
  }
}
