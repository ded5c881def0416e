package io.memberlist.internal.node;

import io.memberlist.JoinResult;
import io.memberlist.MemberlistException;
import io.memberlist.NameTakenException;
import io.memberlist.SeedFailure;
import io.memberlist.TransportException;
import io.memberlist.internal.guard.Guard;
import io.memberlist.internal.log.LogText;
import io.memberlist.internal.net.FormerMember;
import io.memberlist.internal.net.NameServerException;
import io.memberlist.internal.net.SeedResolver;
import io.memberlist.transport.Address;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** Resolves seeds and contacts every address they have, each once and at most 10 at a time. */
final class JoinRun {

  private static final int PARALLEL = 10;

  /** Resolves one seed, and may block. */
  @FunctionalInterface
  interface Resolution {
    List<Address> resolve(String seed) throws UnknownHostException;
  }

  /** Runs a push/pull with one address. The result is whether another node has answered. */
  @FunctionalInterface
  interface Contact {
    CompletableFuture<Boolean> pushPull(Address to);
  }

  private final Resolution resolution;
  private final Contact contact;
  private final Executor executor;
  private final Queue<Item> waiting = new ArrayDeque<>();
  private final List<Item> items = new ArrayList<>();
  private final Set<Address> known = new HashSet<>();
  private final CompletableFuture<@Nullable Void> done = new CompletableFuture<>();
  private int seeds;
  private int workers;
  private boolean cancelled;

  JoinRun(Resolution resolution, Contact contact, Executor executor) {
    this.resolution = resolution;
    this.contact = contact;
    this.executor = executor;
  }

  /** Adds a seed to resolve. Must be called before {@link #start}. */
  void addSeed(String seed) {
    add(new Item(seed, null, seeds++));
  }

  /** Adds an address to contact. Must be called before {@link #start}. */
  void addAddress(Address address) {
    if (known.add(address)) {
      add(new Item(address.toString(), address, seeds++));
    }
  }

  private void add(Item item) {
    items.add(item);
    waiting.add(item);
  }

  /** Starts the run. The future completes when every address has been contacted. */
  CompletableFuture<@Nullable Void> start() {
    startWorkers();
    return done;
  }

  /** Ends the run with the answers so far. No further address is contacted. */
  void timeOut() {
    abandon();
    done.complete(null);
  }

  /** Fails the run with the given reason. No further address is contacted. */
  void cancel(RuntimeException reason) {
    abandon();
    done.completeExceptionally(reason);
  }

  private synchronized void abandon() {
    cancelled = true;
    waiting.clear();
  }

  /** Starts one worker for each waiting item, up to the limit. */
  private void startWorkers() {
    int more;
    synchronized (this) {
      more = Math.min(PARALLEL - workers, waiting.size());
      workers += more;
    }
    try {
      for (; more > 0; more--) {
        executor.execute(this::work);
      }
    } catch (RejectedExecutionException | OutOfMemoryError e) {
      workersEnded(more, e);
      return;
    }
    workersEnded(0, null);
  }

  /** Accounts for workers that ended or could not start. The last one completes the run. */
  private void workersEnded(int gone, @Nullable Throwable why) {
    synchronized (this) {
      workers -= gone;
      if (workers > 0) {
        return;
      }
      if (why != null) {
        Guard.run(() -> waiting.forEach(item -> failed(item, why)), e -> {});
      }
    }
    done.complete(null); // The run ends even if there is no memory to record why.
  }

  private void work() {
    Guard.repeat(this::workOnNext, e -> {}); // An unfinished item counts as timed out.
  }

  /** Returns false if no item is left, or if this worker resumes once a peer has answered. */
  private boolean workOnNext() {
    Item item;
    synchronized (this) {
      item = waiting.poll();
    }
    if (item == null) {
      workersEnded(1, null);
      return false;
    }
    var address = item.address;
    if (address == null) {
      resolve(item);
      return true;
    }
    var contacted =
        Async.call(() -> contact.pushPull(address))
            .whenComplete((other, e) -> {
              if (e == null) {
                finish(item, null, other);
              } else {
                failed(item, Async.unwrap(e));
              }
            });
    if (contacted.isDone()) {
      return true;
    }
    contacted.whenComplete((other, e) -> work());
    return false;
  }

  private void resolve(Item item) {
    item.resolving = SeedResolver.needsLookup(item.seed);
    List<Address> addresses;
    try {
      addresses = resolution.resolve(item.entry);
    } catch (UnknownHostException e) {
      var nowhere = new Address(InetSocketAddress.createUnresolved(item.seed, 0), null);
      var reason = NameServerException.reason(e);
      var text = reason + " in seed \"" + item.seed + "\"";
      fail(item, reason, new TransportException(text, nowhere, e));
      return;
    } catch (IllegalArgumentException e) {
      var reason = "not an address: " + LogText.of(e);
      fail(item, reason, new MemberlistException("seed \"" + item.seed + "\" is " + reason, e));
      return;
    } catch (Throwable e) {
      failed(item, e);
      return;
    }
    replace(item, addresses);
    startWorkers();
  }

  private synchronized void replace(Item seed, List<Address> addresses) {
    if (cancelled) {
      return; // The seed itself counts as timed out.
    }
    items.remove(seed);
    for (var address : addresses) {
      if (known.add(address)) {
        add(new Item(seed.entry, address, seed.order));
      }
    }
  }

  private void failed(Item item, Throwable e) {
    if (e instanceof StreamFailedException failure) {
      fail(item, failure.reason(), failure.apiException());
      return;
    }
    var text = LogText.of(e);
    var typed =
        e instanceof MemberlistException m ? m : new MemberlistException("join failed: " + text, e);
    fail(item, "failed: " + text, typed);
  }

  private void fail(Item item, String reason, MemberlistException typed) {
    finish(item, item.failure(reason, typed), false);
  }

  private synchronized void finish(Item item, @Nullable SeedFailure failure, boolean other) {
    item.finished = true;
    item.failure = failure;
    item.other = other;
  }

  /** Returns the result so far, in which unfinished items count as timed out. */
  synchronized JoinResult result(Duration limit) {
    items.sort(Comparator.comparingInt(item -> item.order));
    int reached = 0;
    int others = 0;
    var failures = new ArrayList<SeedFailure>();
    for (var item : items) {
      var failure = item.finished ? item.failure : item.timedOut(limit);
      if (failure != null) {
        failures.add(failure);
        reached += failure.cause() instanceof NameTakenException ? 1 : 0;
      } else {
        reached++;
        others += item.other ? 1 : 0;
      }
    }
    return new JoinResult(reached, others, failures);
  }

  /** A seed to resolve, or one of its addresses. */
  private static final class Item {
    private final String entry;

    /** The entry as the user knows it. */
    private final String seed;

    private final @Nullable Address address;
    private final int order;
    private volatile boolean resolving;
    private boolean finished;
    private boolean other;
    private @Nullable SeedFailure failure;

    private Item(String entry, @Nullable Address address, int order) {
      this.entry = entry;
      this.seed = FormerMember.unmark(entry);
      this.address = address;
      this.order = order;
    }

    private SeedFailure failure(String reason, MemberlistException typed) {
      return new SeedFailure(seed, address == null ? null : address.socketAddress(), reason, typed);
    }

    private SeedFailure timedOut(Duration limit) {
      var reason =
          "timed out after " + LogText.of(limit) + (resolving ? " waiting for a name server" : "");
      return failure(reason, new MemberlistException("could not join " + seed + ": " + reason));
    }
  }
}
