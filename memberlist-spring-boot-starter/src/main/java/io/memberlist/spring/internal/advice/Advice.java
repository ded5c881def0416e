package io.memberlist.spring.internal.advice;

import io.memberlist.Memberlist;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.StringUtils;

/**
 * Says what this application still does per instance, once there is a second one. Each item is
 * logged once. Nothing here may fail the application, so every check is guarded.
 */
public final class Advice {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.advice");

  private static final String PREFIX = "memberlist.advice";
  private static final int NAMES_SHOWN = 5;

  /** One thing that the application does per instance. */
  public record Item(String id, String text, String remedy) {

    /** Returns the property that switches this item off. */
    public String property() {
      return PREFIX + "." + id;
    }
  }

  private final Memberlist node;
  private final ConfigurableApplicationContext context;
  private final Supplier<List<String>> unsharedCaches;
  private final Set<String> logged = new HashSet<>();
  private volatile @Nullable Checks checks;
  private volatile boolean servletSessions;

  public Advice(
      Memberlist node,
      ConfigurableApplicationContext context,
      Supplier<List<String>> unsharedCaches) {
    this.unsharedCaches = unsharedCaches;
    this.node = node;
    this.context = context;
  }

  public void secondInstanceAppeared() {
    try {
      if (isWanted("enabled")) {
        checks = new Checks();
        logNewItems();
      }
    } catch (BindException e) {
      log.info("No advice is given, because {} must be true or false", e.getName());
    }
  }

  /** Instances usually meet before the first login, so the first session is logged by itself. */
  public void servletSessionCreated() {
    if (!servletSessions) {
      servletSessions = true;
      logNewItems();
    }
  }

  /** Returns the items as they are now, or none until there has been a second instance. */
  public List<Item> items() {
    var current = checks;
    return current == null ? List.of() : current.items();
  }

  private void logNewItems() {
    var items = items();
    var block = new StringBuilder();
    synchronized (logged) {
      for (var item : items) {
        if (logged.add(item.id())) {
          block.append("%n  - %s %s [%s]".formatted(item.text(), item.remedy(), item.id()));
        }
      }
    }
    if (!block.isEmpty()) {
      log.info(
          "This application now has several instances, and still needs attention here:{}{}"
              + "  To hide an item, set {}.<name in brackets>=false",
          block,
          System.lineSeparator(),
          PREFIX);
    }
  }

  private Binder binder() {
    return Binder.get(context.getEnvironment());
  }

  private boolean isWanted(String id) {
    return binder().bind(PREFIX + "." + id, Boolean.class).orElseGet(() -> true);
  }

  private boolean isOn(String property) {
    return binder().bind(property, Boolean.class).orElseGet(() -> false);
  }

  private static String some(Collection<String> names) {
    var shown = names.stream().limit(NAMES_SHOWN).collect(Collectors.joining(", "));
    int more = names.size() - NAMES_SHOWN;
    return more > 0 ? shown + " and " + more + " more" : shown;
  }

  /** The checks, of which none exists before the second instance. */
  private final class Checks {

    private final ConfigurableListableBeanFactory beans = context.getBeanFactory();
    private final OwnMethods methods = new OwnMethods(beans);

    private final List<Supplier<Optional<Item>>> wanted = new ArrayList<>();

    Checks() {
      add("sessions", this::sessions);
      add("sockjs", this::sockJs);
      add("scheduled", this::scheduled);
      add("caches", this::caches);
      add("broker", this::broker);
      add("encryption", this::encryption);
      add("application-name", this::applicationName);
    }

    private void add(String id, Supplier<Optional<Item>> check) {
      if (isWanted(id)) {
        wanted.add(check);
      }
    }

    List<Item> items() {
      return wanted.stream().map(this::check).flatMap(Optional::stream).toList();
    }

    private Optional<Item> check(Supplier<Optional<Item>> check) {
      try {
        return check.get();
      } catch (RuntimeException | LinkageError e) {
        log.debug("Left out a piece of advice", e);
        return Optional.empty();
      }
    }

    private Optional<Item> item(boolean applies, String id, String text, String remedy) {
      return applies ? Optional.of(new Item(id, text, remedy)) : Optional.empty();
    }

    private Optional<Item> sessions() {
      return item(
          (servletSessions && !WebBeans.hasSpringSession(beans))
              || WebBeans.hasReactiveSessionsInMemory(beans),
          "sessions",
          "HTTP sessions are in memory, so a login holds on one instance only.",
          "Use sticky sessions, or Spring Session JDBC.");
    }

    private Optional<Item> sockJs() {
      return item(
          WebBeans.hasSockJs(beans),
          "sockjs",
          "SockJS gets 404 if the requests of one client reach different instances.",
          "Use sticky sessions, or plain WebSocket.");
    }

    private Optional<Item> scheduled() {
      var unguarded = methods.unguardedScheduled();
      return item(
          !unguarded.isEmpty(),
          "scheduled",
          "@Scheduled methods run on every instance: " + some(unguarded) + ".",
          "Add @RunOnCoordinator to those that should run once.");
    }

    private Optional<Item> caches() {
      var local = unsharedCaches.get();
      return item(
          !local.isEmpty(),
          "caches",
          "Local caches go stale when another instance changes the data: " + some(local) + ".",
          isOn("memberlist.cache-eviction.enabled")
              ? "Add them to memberlist.cache-eviction.caches, or remove that list."
              : "Set memberlist.cache-eviction.enabled=true.");
    }

    private Optional<Item> broker() {
      return item(
          WebBeans.hasSimpleBroker(beans) && !isOn("memberlist.websocket.enabled"),
          "broker",
          "The simple STOMP broker reaches only the clients of its own instance.",
          "Set memberlist.websocket.enabled=true.");
    }

    private Optional<Item> encryption() {
      return item(
          node.keyring().filter(keys -> keys.size() > 0).isEmpty()
              && !isOn("memberlist.trusted-network"),
          "encryption",
          "There is no key, so whoever reaches the gossip port can join and read.",
          "Give all instances the same memberlist.secret-key.");
    }

    private Optional<Item> applicationName() {
      return item(
          Stream.of("spring.application.name", "memberlist.discovery.service-id")
              .map(context.getEnvironment()::getProperty)
              .noneMatch(StringUtils::hasText),
          "application-name",
          "The application has no name, so any other without one counts as an instance of it.",
          "Set spring.application.name.");
    }
  }
}
