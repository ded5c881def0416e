package io.memberlist.spring.internal.seeds;

import static io.memberlist.spring.internal.seeds.MemberlistJdbcProperties.PREFIX;

import io.memberlist.Memberlist;
import io.memberlist.internal.UntrustedText;
import io.memberlist.internal.net.FormerMember;
import io.memberlist.spring.autoconfigure.SeedProvider;
import io.memberlist.spring.internal.config.checks.Durations;
import io.memberlist.spring.internal.config.checks.InvalidMemberlistPropertyException;
import io.memberlist.spring.internal.config.checks.PropertyViolations;
import io.memberlist.spring.internal.node.access.Phases;
import io.memberlist.spring.internal.seeds.SeedTable.Row;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.NestedExceptionUtils;

/**
 * Keeps the running node's row in the {@link SeedTable}, and offers the other rows as seeds. All
 * database access runs on a dedicated thread, so a slow database never blocks a caller for long.
 * While the database is down, the last rows read remain in use.
 */
final class JdbcSeeds implements SeedProvider, SmartLifecycle {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.join");

  private static final int RENEWALS_PER_EXPIRY = 3;

  /** How long the start, the first attempt to join and the shutdown wait for the database. */
  static final Duration PATIENCE = Duration.ofSeconds(3);

  private static final String REMEDY =
      ("If the table is missing, create it with classpath:%s, or set '%s.initialize-schema' to"
              + " 'always' for a user who may create tables. Otherwise, grant the database user"
              + " SELECT, INSERT, UPDATE and DELETE on it")
          .formatted(SeedTable.SCHEMA, PREFIX);

  private static final String ROUTING =
      "If the data source routes by tenant, mark one that does not with @MemberlistDataSource";

  private final SeedTable table;
  private final Supplier<Optional<Memberlist>> memberlist;
  private final MemberlistJdbcProperties properties;
  private final ThreadFactory threads;
  private final Duration patience;

  private @Nullable ScheduledExecutorService worker;

  /**
   * The last row that {@link #seeds()} waited to have written, kept so that it does not wait for
   * the same row again.
   */
  private @Nullable Row awaited;

  private volatile @Nullable Row written;
  private final AtomicReference<List<Row>> others = new AtomicReference<>(List.of());
  private volatile long renewedNanos = System.nanoTime();
  private volatile @Nullable Class<?> lastFailure;

  JdbcSeeds(
      SeedTable table,
      Supplier<Optional<Memberlist>> memberlist,
      MemberlistJdbcProperties properties,
      ThreadFactory threads,
      Duration patience) {
    this.table = table;
    this.memberlist = memberlist;
    this.properties = properties;
    this.threads = threads;
    this.patience = patience;
  }

  /**
   * Returns the other rows as seeds. They are marked as former members so that a join verifies
   * their names, because a row can outlive its instance and the address may have been reused. An
   * instance that finds no other row returns itself, and so becomes the first member.
   */
  @Override
  public List<String> seeds() {
    var own = ownRow();
    if (own == null) {
      return List.of();
    }
    var renewal = renewIfNew(own);
    if (renewal != null && !completesInTime(renewal)) {
      log.warn(
          "The database has not returned the seeds within {}; this node joins when it does",
          Durations.format(patience));
    }
    var read = Objects.requireNonNull(others.get());
    // SeedTable.renew includes this node's row only if all other rows have expired. Clear the
    // saved list then, so that the expired rows serve as seeds only once.
    if (read.contains(own)) {
      others.compareAndSet(read, List.of());
    }
    var rows = own.equals(written) && read.isEmpty() ? List.of(own) : read;
    return rows.stream().map(row -> FormerMember.mark(row.name() + "/" + row.address())).toList();
  }

  /**
   * Starts a renewal at once if the node's row is new, as after a start or a change of address.
   * Returns null if none was started.
   */
  private synchronized @Nullable Future<?> renewIfNew(Row own) {
    if (worker == null || own.equals(awaited) || own.equals(written)) {
      return null;
    }
    awaited = own;
    return worker.submit(this::renew);
  }

  private @Nullable Row ownRow() {
    var node = memberlist.get().orElse(null);
    if (node == null || node.status() != Memberlist.Status.RUNNING) {
      return null;
    }
    var local = node.localNode();
    return new Row(node.config().label(), local.addressText(), local.name());
  }

  private void renew() {
    try {
      var own = ownRow();
      if (!Objects.equals(own, written)) {
        deleteRow();
      }
      if (own != null) {
        others.set(table.renew(own));
        written = own;
      }
      renewedNanos = System.nanoTime();
      if (lastFailure != null) {
        log.info("The table of seeds {} is available again", properties.getTableName());
        lastFailure = null;
      }
    } catch (SQLException | RuntimeException | Error e) { // If uncaught, renewals would stop.
      report(e);
    }
  }

  /**
   * Deletes this node's row. An SQL error is only logged, so that the node can still write a new
   * row.
   */
  private void deleteRow() {
    var row = written;
    written = null;
    try {
      if (row != null) {
        table.delete(row);
      }
    } catch (SQLException e) {
      log.info(
          "This node's row in {} could not be deleted, and will expire: {}",
          properties.getTableName(),
          UntrustedText.escape(e.toString()));
    }
  }

  /** Logs a warning once per outage, and again if the type of exception changes. */
  private void report(Throwable failure) {
    log.debug("Renewing the row in the table of seeds failed", failure);
    if (failure.getClass().equals(lastFailure) || !isRunning()) {
      return;
    }
    lastFailure = failure.getClass();
    log.warn(
        "Cannot use the table of seeds {}, so new instances may not find this one: {}. {}. {}.",
        properties.getTableName(),
        reasonOf(failure),
        failure instanceof SeedTable.UnreadableTableException
            ? REMEDY
            : "The cluster keeps running, and this node keeps trying",
        ROUTING);
  }

  private static String reasonOf(Throwable failure) {
    return NestedExceptionUtils.getMostSpecificCause(failure).toString().replaceAll("\\s+", " ");
  }

  /** Returns the seconds since the table was last brought up to date. */
  double ageSeconds() {
    return (System.nanoTime() - renewedNanos) / 1e9;
  }

  /** Fails the start if the table is missing or unwritable, but not if the database is down. */
  @Override
  public synchronized void start() {
    if (memberlist.get().isEmpty()) {
      return;
    }
    long period = properties.getExpiry().toMillis() / RENEWALS_PER_EXPIRY;
    awaited = null;
    var starting = Executors.newSingleThreadScheduledExecutor(threads);
    var check = starting.submit(this::whyUnusable);
    if (completesInTime(check) && check.resultNow().isPresent()) {
      starting.shutdown();
      var reason =
          "needs the table %s, or the instances cannot find each other: %s. %s. %s"
              .formatted(properties.getTableName(), check.resultNow().get(), REMEDY, ROUTING);
      throw new InvalidMemberlistPropertyException(
          new PropertyViolations(PREFIX + ".").refuse("enabled", true, reason).all());
    }
    worker = starting;
    worker.scheduleWithFixedDelay(this::renew, period, period, TimeUnit.MILLISECONDS);
  }

  /** Returns why the database rejects the table. Other failures may pass, and are thrown. */
  private Optional<String> whyUnusable() throws SQLException {
    try {
      table.check();
      return Optional.empty();
    } catch (SeedTable.UnreadableTableException e) {
      return Optional.of(reasonOf(e));
    }
  }

  @Override
  public void stop() {
    ScheduledExecutorService stopping;
    synchronized (this) {
      stopping = worker;
      worker = null;
    }
    if (stopping == null) {
      return;
    }
    var deletion = stopping.submit(this::deleteRow);
    stopping.shutdown();
    if (!completesInTime(deletion)) {
      log.info(
          "This node's row in {} could not be deleted, and will expire", properties.getTableName());
    }
    stopping.shutdownNow();
    written = null;
  }

  private boolean completesInTime(Future<?> work) {
    try {
      work.get(patience.toNanos(), TimeUnit.NANOSECONDS);
      return true;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException | TimeoutException _) {
      return false;
    }
  }

  @Override
  public synchronized boolean isRunning() {
    return worker != null;
  }

  /** Returns a phase that starts before the node joins and stops after it has left. */
  @Override
  public int getPhase() {
    return Phases.SHUTDOWN;
  }
}
