package io.memberlist.spring.internal.advice;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Logs which state and jobs of the application are still per instance, once a second instance
 * appears. Each item is logged once, and each log entry ends with a note on what the {@link Checks}
 * cannot detect.
 */
public final class Advice implements ApplicationListener<ContextRefreshedEvent> {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.advice");

  static final String PREFIX = "memberlist.advice";

  private static final String UNSEEN =
      "The advice cannot see other maps and fields, the caches of other libraries such as Shiro,"
          + " local files, search indexes, keys that are generated at the start, or rate limits."
          + " Check those yourself.";

  /**
   * One finding: something that the application keeps or does separately on each instance.
   *
   * @param names the jobs, caches or beans concerned, which are also listed at the end of the text
   */
  public record Item(String id, String text, String remedy, List<String> names) {

    /** Returns the property that switches this item off. */
    public String property() {
      return PREFIX + "." + id;
    }
  }

  private final ConfigurableApplicationContext context;
  private final Supplier<List<String>> unsharedCaches;
  private final Set<String> logged = new HashSet<>();
  private boolean closingLineLogged;
  private volatile @Nullable Checks checks;
  private volatile boolean refreshed;
  private volatile boolean servletSessions;

  public Advice(ConfigurableApplicationContext context, Supplier<List<String>> unsharedCaches) {
    this.unsharedCaches = unsharedCaches;
    this.context = context;
    refreshed = context.isRunning();
    context.addApplicationListener(this);
  }

  public void secondInstanceAppeared() {
    try {
      var binder = Binder.get(context.getEnvironment());
      if (binder.bind(PREFIX + ".enabled", Boolean.class).orElseGet(() -> true)) {
        checks = new Checks(context, unsharedCaches, () -> servletSessions, this::logNewItems);
        logNewItems();
      }
    } catch (BindException e) {
      log.info("No advice is given, because {} must be true or false", e.getName());
    }
  }

  /**
   * Logs the advice after the refresh. The node joins earlier, but Spring registers its scheduled
   * tasks only now.
   */
  @Override
  public void onApplicationEvent(ContextRefreshedEvent event) {
    if (event.getApplicationContext().equals(context)) {
      refreshed = true;
      logNewItems();
    }
  }

  /** Rechecks at the first HTTP session, which usually comes after the second instance appears. */
  public void servletSessionCreated() {
    if (!servletSessions) {
      servletSessions = true;
      logNewItems();
    }
  }

  /** Returns the current findings, or none until a second instance has appeared. */
  public List<Item> items() {
    var current = checks;
    return current == null || !refreshed ? List.of() : current.items();
  }

  /** Returns the note on what the checks cannot detect, or nothing while no advice is given. */
  public Optional<String> unseen() {
    return checks == null || !refreshed ? Optional.empty() : Optional.of(UNSEEN);
  }

  private void logNewItems() {
    if (unseen().isEmpty()) {
      return;
    }
    var items = items();
    var block = new StringBuilder();
    synchronized (logged) {
      for (var item : items) {
        if (logged.add(item.id())) {
          block.append("%n  - %s %s [%s]".formatted(item.text(), item.remedy(), item.id()));
        }
      }
      if (!block.isEmpty()) {
        block.append(
            "%n  To hide an item, set %s.<name in brackets>=false. To hide one name, add it to %<s.ignore.%n  %s"
                .formatted(PREFIX, UNSEEN));
        log.info(
            "This application now has several instances, and still needs attention here:{}", block);
      } else if (!closingLineLogged) {
        log.info("A second instance has appeared, and nothing was found to advise on. {}", UNSEEN);
      }
      closingLineLogged = true;
    }
  }
}
