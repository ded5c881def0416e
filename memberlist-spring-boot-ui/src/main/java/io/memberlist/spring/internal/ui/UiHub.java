package io.memberlist.spring.internal.ui;

import io.memberlist.Node;
import io.memberlist.internal.guard.CleanThreads;
import io.memberlist.internal.node.JoinProgressSource;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the open pages and sends them changes. It has no thread and samples nothing while no page
 * is open. Feeds and sequence numbers are confined to the ticker thread. Each page has a writer
 * thread of its own, so a slow one delays no other.
 */
public final class UiHub {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.ui");
  private static final long TICK_MILLIS = 250;
  private static final int TICKS_PER_SECOND = 4;
  private static final int MAX_ABORT_ATTEMPTS = 10;

  private final ClusterViews views;
  private final Recorders recorders;
  private final PageHead head;
  private final JoinProgressSource join;
  private final Clock clock;
  private final int maxClients;
  private final CleanThreads clean = CleanThreads.withCurrentLoader();
  private final String instance = String.format("%08x", ThreadLocalRandom.current().nextInt());

  private final Object lock = new Object();
  private final List<PageClient> clients = new ArrayList<>();
  private final List<PageClient> aborting = new ArrayList<>();
  private @Nullable Threads running;
  private boolean stopped;

  private final Map<String, ViewFeed> feeds = new LinkedHashMap<>();
  private final TrafficMonitor traffic = new TrafficMonitor();
  private final FrameRing ring = new FrameRing();
  private long seq;

  /**
   * The number of the last event before all pages were last closed. Changes are not recorded while
   * no page is open, so a page that has seen no later event needs a full state.
   */
  private long unwatchedAfter = -1;

  private int ticks;
  private final Map<String, OverviewFeed> overviews = new ConcurrentHashMap<>();

  /** The threads that exist while a page is open. */
  private record Threads(ScheduledExecutorService ticker, ExecutorService writers) {}

  /**
   * Creates a hub with no open pages.
   *
   * @param views the nodes whose views can be shown
   * @param recorders the history of each view
   * @param head writes the first event of each stream
   * @param join supplies the join status
   * @param maxClients the maximum number of open pages
   */
  public UiHub(
      ClusterViews views,
      Recorders recorders,
      PageHead head,
      JoinProgressSource join,
      Clock clock,
      int maxClients) {
    this.views = views;
    this.recorders = recorders;
    this.head = head;
    this.join = join;
    this.clock = clock;
    this.maxClients = maxClients;
  }

  /** Returns the owner of a key according to a view as one JSON object, for {@code GET owner}. */
  CompletableFuture<String> ownerJson(@Nullable String view, String key) {
    var none = OverviewFeed.notice("There is no view of all instances.");
    return overview(viewOrLocal(view))
        .map(feed -> feed.ownerJson(key))
        .orElseGet(() -> CompletableFuture.completedFuture(OverviewFeed.toJson(none)));
  }

  /** Returns the feed of a view's own overview. A node that has restarted gets a new one. */
  private Optional<OverviewFeed> overview(ClusterViews.View view) {
    return views
        .overview(view)
        .map(source ->
            overviews.compute(
                view.name(),
                (_, feed) ->
                    feed != null && feed.reads(source) ? feed : new OverviewFeed(source, clock)));
  }

  /**
   * Opens a stream and returns immediately.
   *
   * @param view the view to show; the local node's if unknown or null
   * @param traffic whether the page shows individual messages
   * @param lastEventId the browser's {@code Last-Event-ID}, or null
   * @param sink receives the events, on the hub's threads
   * @return false if there are too many pages or the hub has stopped
   */
  public boolean open(
      @Nullable String view, boolean traffic, @Nullable String lastEventId, PageSink sink) {
    synchronized (lock) {
      clients.removeIf(PageClient::closed);
      if (stopped || clients.size() >= maxClients) {
        return false;
      }
      var threads = running == null ? start() : running;
      running = threads;
      var client =
          new PageClient(
              viewOrLocal(view).name(), traffic, sink, threads.writers(), clock.millis());
      clients.add(client);
      threads.ticker().execute(() -> initialize(client, lastEventId));
      return true;
    }
  }

  private Threads start() {
    var name = "memberlist-" + localView().name() + "-ui";
    var ticker = Executors.newSingleThreadScheduledExecutor(clean.named(name));
    var writers = Executors.newCachedThreadPool(clean.named(name + "-writer"));
    ticker.scheduleAtFixedRate(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    return new Threads(ticker, writers);
  }

  private ClusterViews.View localView() {
    return views.views().getFirst();
  }

  private ClusterViews.View viewOrLocal(@Nullable String name) {
    var view = name == null ? null : view(name);
    return view == null ? localView() : view;
  }

  private void initialize(PageClient client, @Nullable String lastEventId) {
    long now = clock.millis();
    var first = new ArrayList<Frame>();
    first.add(new Frame(id(), "hello", head.json(instance, now, views)));
    var seen = EventId.after(lastEventId, instance);
    var missed = seen <= unwatchedAfter ? null : ring.since(seen, seq, client.view()).orElse(null);
    if (missed == null || !feeds.containsKey(client.view())) {
      first.add(state(client.view(), now));
    } else {
      first.addAll(missed);
    }
    client.sendInitial(first, now);
  }

  private String id() {
    return instance + "-" + seq;
  }

  private Frame state(String name, long now) {
    var view = view(name);
    if (view == null) {
      return new Frame(id(), "state", "{}");
    }
    return new Frame(id(), "state", feed(view, now).state(name, now));
  }

  private ClusterViews.@Nullable View view(String name) {
    return views.views().stream().filter(view -> view.name().equals(name)).findFirst().orElse(null);
  }

  private ViewFeed feed(ClusterViews.View view, long now) {
    return feeds.computeIfAbsent(
        view.name(),
        name ->
            new ViewFeed(
                recorders.of(name),
                new MessageRates(view.memberlist(), now),
                readState(
                    view,
                    view.memberlist().allNodes(),
                    new PageStateReader.JsonCache(),
                    views.shared())));
  }

  private PageState readState(
      ClusterViews.View view,
      List<Node> nodes,
      PageStateReader.JsonCache cache,
      Map<String, Object> shared) {
    var pageState = PageStateReader.read(view, nodes, scores(), cache);
    if (view.name().equals(localView().name())) {
      pageState.fields().put("join", JoinJson.of(join));
    }
    var recorder = recorders.of(view.name());
    var roster =
        new OverviewFeed.Roster(
            names(view.memberlist().members()), names(view.memberlist().missing()));
    if (!nodes.isEmpty()) {
      // A member that is back is listed before the recorder hears of it.
      recorder.expected(
          Stream.concat(roster.members().stream(), roster.missing().stream())
              .collect(Collectors.toSet()));
    }
    var flapping = recorder.flapping();
    if (!flapping.isEmpty()) {
      pageState.fields().put("restless", new JsonWriter().any(flapping).toString());
    }
    var shards = views.shards(view);
    if (!shards.isEmpty()) {
      pageState.fields().put("shards", ShardTable.json(shards));
    }
    overview(view).ifPresent(feed -> pageState.fields().put("overview", feed.json(roster)));
    shared.forEach(
        (name, value) -> pageState.fields().put(name, new JsonWriter().any(value).toString()));
    return pageState;
  }

  private static Set<String> names(List<Node> nodes) {
    return nodes.stream().map(Node::name).collect(Collectors.toSet());
  }

  /** Returns the health scores of the nodes that are neither killed nor frozen. */
  private Map<String, Integer> scores() {
    var scores = new LinkedHashMap<String, Integer>();
    views.views().stream()
        .filter(ClusterViews.View::observing)
        .forEach(view -> scores.put(view.name(), view.memberlist().healthScore()));
    return scores;
  }

  /** Returns the state of a view as one JSON object, for {@code GET state}. */
  public String stateJson(@Nullable String view) {
    long now = clock.millis();
    var chosen = viewOrLocal(view);
    var recorder = recorders.of(chosen.name());
    return new ViewFeed(
            recorder,
            new MessageRates(chosen.memberlist(), now),
            readState(
                chosen,
                chosen.memberlist().allNodes(),
                new PageStateReader.JsonCache(),
                views.shared()))
        .state(chosen.name(), now);
  }

  private void tick() {
    try {
      long now = clock.millis();
      boolean second = ++ticks % TICKS_PER_SECOND == 0;
      var current = openClients();
      var idle = current.stream().filter(PageClient::idle).toList();
      var shared = views.shared();
      if (head.traffic()) {
        publishTraffic(current, idle, now);
      }
      for (var name : current.stream().map(PageClient::view).distinct().toList()) {
        publish(name, current, shared, now);
        if (second) {
          publishRates(name, idle, now);
        }
      }
      aborting.removeIf(client -> !client.stuck());
      aborting.forEach(PageClient::abort);
      current.forEach(client -> checkClient(client, now));
      stopIfUnwatched();
    } catch (Throwable e) { // an exception would cancel all further ticks
      log.error("Failed to update the live page", e);
    }
  }

  private List<PageClient> openClients() {
    synchronized (lock) {
      clients.removeIf(PageClient::closed);
      return List.copyOf(clients);
    }
  }

  /** Sends sampled messages to the pages that show them and have no backlog. */
  private void publishTraffic(List<PageClient> current, List<PageClient> idle, long now) {
    boolean wanted = current.stream().anyMatch(PageClient::traffic);
    traffic.watch(views, wanted);
    // A killed node goes on probing until it has shut down, which says nothing about its targets.
    traffic.failures().stream()
        .filter(failure -> scores().containsKey(failure.by()))
        .forEach(recorders::unanswered);
    var data = wanted ? traffic.sample(views, now) : null;
    if (data != null) {
      var frame = new Frame(null, "traffic", data);
      idle.stream().filter(PageClient::traffic).forEach(client -> client.offer(frame, now));
    }
  }

  /** Sends the message counts of the last second. */
  private void publishRates(String name, List<PageClient> idle, long now) {
    var feed = feeds.get(name);
    if (feed != null) {
      var rates = new Frame(null, "rates", feed.rates().sample(now));
      watching(name, idle).forEach(client -> client.offer(rates, now));
    }
  }

  private void publish(
      String name, List<PageClient> current, Map<String, Object> shared, long now) {
    var view = view(name);
    if (view == null) {
      return;
    }
    var feed = feed(view, now);
    feed.rates().follow(view.memberlist(), now);
    var nodes = view.memberlist().allNodes();
    feed.recordConfirmations(view, nodes, now);
    var pageState = readState(view, nodes, feed.jsonCache(), shared);
    sendAll(name, current, "log", feed.log(name, now), now);
    for (var incident : feed.changedIncidents()) {
      sendAll(name, current, "story", incident, now);
    }
    sendAll(name, current, "patch", feed.patch(pageState, now), now);
  }

  private void sendAll(
      String view, List<PageClient> current, String event, @Nullable String data, long now) {
    if (data == null) {
      return;
    }
    seq++;
    var frame = new Frame(id(), event, data);
    ring.add(seq, view, frame);
    watching(view, current).forEach(client -> client.offer(frame, now));
  }

  private static List<PageClient> watching(String view, List<PageClient> clients) {
    return clients.stream().filter(client -> client.view().equals(view)).toList();
  }

  private void checkClient(PageClient client, long now) {
    if (client.expired(now)) {
      client.renew(now);
    }
    if (client.tooSlow(now)) {
      client.disconnectSlow(now);
      if (client.closed()) {
        aborting.add(client);
      }
    } else if (client.caughtUp()) {
      client.offer(state(client.view(), now), now);
    } else {
      client.heartbeat(now);
    }
  }

  private void stopIfUnwatched() {
    synchronized (lock) {
      clients.removeIf(PageClient::closed);
      if (clients.isEmpty() && aborting.isEmpty()) {
        stopThreads();
      }
    }
  }

  private void stopThreads() {
    if (running != null) {
      running.ticker().execute(traffic::stop); // runs after any tick in progress
      running.ticker().shutdown();
      running.writers().shutdown();
      running = null;
      feeds.clear();
      unwatchedAfter = seq;
    }
  }

  /** Closes every page with a {@code bye} event, waits for that, and accepts no further pages. */
  public void stop() {
    ExecutorService writers;
    List<PageClient> open;
    synchronized (lock) {
      stopped = true;
      open = List.copyOf(clients);
      clients.clear();
      writers = running == null ? null : running.writers();
      var bye = new Frame(null, "bye", "{\"reason\":\"shutdown\"}");
      open.forEach(client -> client.closeAfter(bye, clock.millis()));
      stopThreads();
    }
    if (writers != null) {
      awaitWriters(writers, open);
    }
  }

  private static void awaitWriters(ExecutorService writers, List<PageClient> open) {
    try {
      boolean ended = writers.awaitTermination(1, TimeUnit.SECONDS);
      for (int i = 0; i < MAX_ABORT_ATTEMPTS && !ended; i++) {
        open.forEach(PageClient::abort);
        ended = writers.awaitTermination(50, TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Sets whether new pages are accepted, which {@link #stop()} turns off. */
  void accept(boolean accept) {
    synchronized (lock) {
      stopped = !accept;
    }
  }

  /** Returns whether a further page would be rejected. */
  public boolean full() {
    synchronized (lock) {
      clients.removeIf(PageClient::closed);
      return stopped || clients.size() >= maxClients;
    }
  }

  /** Returns the number of open pages. */
  public int openPages() {
    synchronized (lock) {
      clients.removeIf(PageClient::closed);
      return clients.size();
    }
  }
}
