package io.memberlist.spring.internal.overview;

import io.memberlist.internal.UntrustedText;
import io.memberlist.spring.internal.overview.InstanceReport.Owner;
import io.memberlist.spring.internal.overview.InstanceReport.Trouble;
import io.memberlist.spring.internal.status.CacheStatus;
import io.memberlist.spring.internal.status.EventBacklog;
import io.memberlist.spring.internal.status.JobStatus;
import io.memberlist.spring.internal.status.JobStatus.Origin;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts a report to bytes and back. Later versions may append fields, which a reader ignores.
 * Writing and reading both escape every text and limit its length.
 *
 * <p>Optional sections follow the {@code truncated} flag, each behind its marker, in the order in
 * which they were added. A reader stops at the first marker that it does not know. Each entry in
 * the details of jobs is prefixed with its job's index.
 */
final class ReportCodec {

  static final int MAX_BYTES = 64 * 1024;

  private static final int ENTRIES_OF_A_LARGE_REPORT = 512;

  /** A problem says what follows from it and what to do, which takes several sentences. */
  private static final int MAX_PROBLEM_LENGTH = 1000;

  // The markers of the optional sections.
  private static final int JOB_DETAILS = 'J';
  private static final int FURTHER_SETTINGS = 'S';
  private static final int FAILURES = 'F';

  private interface Writer<T> {
    void write(DataOutputStream out, T value) throws IOException;
  }

  private interface Reader<T> {
    T read(DataInputStream in) throws IOException;
  }

  private ReportCodec() {}

  /**
   * Encodes a report in at most {@link #MAX_BYTES}, dropping the last entries of each list if
   * necessary.
   */
  static byte[] encode(InstanceReport report) {
    var bytes = write(report);
    for (int entries = ENTRIES_OF_A_LARGE_REPORT; bytes.length > MAX_BYTES; entries /= 2) {
      bytes = write(report.limitedTo(entries));
    }
    return bytes;
  }

  /** Returns whether {@link #encode} has left entries out of these bytes. */
  static boolean isTruncated(byte[] encoded) {
    var report = decode(encoded);
    return report != null && report.truncated();
  }

  /** Decodes a report, or returns null if the bytes are malformed or exceed {@link #MAX_BYTES}. */
  static @Nullable InstanceReport decode(byte[] bytes) {
    if (bytes.length > MAX_BYTES) {
      return null;
    }
    try (var in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      var version = optional(in, ReportCodec::text);
      var library = text(in);
      var events = optional(in, from -> new EventBacklog(from.readLong(), duration(from)));
      var problems =
          list(in, from -> new Trouble(text(from), sentences(from.readUTF()), instant(from)));
      var jobs = list(in, ReportCodec::job);
      var caches = list(in, from -> new CacheStatus(text(from), list(from, ReportCodec::clear)));
      var settings = settings(in);
      var owners = list(in, ReportCodec::owner);
      boolean truncated = in.readBoolean();
      if (enters(in, JOB_DETAILS)) {
        readDetails(in, jobs);
      }
      var further = enters(in, FURTHER_SETTINGS) ? settings(in) : Map.<String, String>of();
      var failures = enters(in, FAILURES) ? list(in, ReportCodec::failure) : List.<Failure>of();
      return new InstanceReport(
          version, library, events, problems, jobs, caches, settings, further, owners, failures,
          truncated);
    } catch (IOException _) {
      return null;
    }
  }

  /** Returns whether the section comes next, and if so, reads past its marker. */
  private static boolean enters(DataInputStream in, int marker) throws IOException {
    in.mark(1);
    if (in.read() == marker) {
      return true;
    }
    in.reset();
    return false;
  }

  private static <T> void section(
      DataOutputStream out, int marker, Collection<T> values, Writer<T> writer) throws IOException {
    if (!values.isEmpty()) {
      out.writeByte(marker);
      list(out, values, writer);
    }
  }

  private static byte[] write(InstanceReport report) {
    var bytes = new ByteArrayOutputStream();
    try (var out = new DataOutputStream(bytes)) {
      optional(out, report.version(), ReportCodec::text);
      text(out, report.library());
      optional(out, report.events(), ReportCodec::backlog);
      list(out, report.problems(), ReportCodec::trouble);
      list(out, report.jobs(), ReportCodec::job);
      list(out, report.caches(), ReportCodec::cache);
      list(out, report.settings().entrySet(), ReportCodec::setting);
      list(out, report.owners(), ReportCodec::owner);
      out.writeBoolean(report.truncated());
      writeDetails(out, report.jobs());
      section(out, FURTHER_SETTINGS, report.furtherSettings().entrySet(), ReportCodec::setting);
      section(out, FAILURES, report.failures(), ReportCodec::failure);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private static void backlog(DataOutputStream out, EventBacklog backlog) throws IOException {
    out.writeLong(backlog.waiting());
    out.writeLong(backlog.oldest().toMillis());
  }

  private static void trouble(DataOutputStream out, Trouble trouble) throws IOException {
    text(out, trouble.code());
    out.writeUTF(sentences(trouble.text()));
    out.writeLong(trouble.since().toEpochMilli());
  }

  private static void job(DataOutputStream out, JobStatus job) throws IOException {
    text(out, job.name());
    optional(out, job.schedule(), ReportCodec::text);
    optional(out, job.instance(), ReportCodec::text);
    optional(out, withoutDetails(job).lastRun(), ReportCodec::run);
  }

  /**
   * Reduces a job to the fields that precede the details section. Omits a last run whose outcome
   * was lost, which those fields would show as a success.
   */
  private static JobStatus withoutDetails(JobStatus job) {
    var run = job.lastRun() == null || job.lastRun().lost() ? null : job.lastRun();
    return new JobStatus(job.name(), job.schedule(), job.instance(), run);
  }

  private static void writeDetails(DataOutputStream out, List<JobStatus> jobs) throws IOException {
    var positions =
        IntStream.range(0, jobs.size())
            .filter(at -> !jobs.get(at).equals(withoutDetails(jobs.get(at))))
            .boxed()
            .toList();
    if (positions.isEmpty()) {
      return;
    }
    out.writeByte(JOB_DETAILS);
    out.writeInt(positions.size());
    for (int at : positions) {
      var job = jobs.get(at);
      var last = job.lastRun();
      out.writeInt(at);
      optional(out, last != null && last.lost() ? last : null, ReportCodec::runOrLoss);
      optional(out, job.lastFailure(), ReportCodec::runOrLoss);
      text(out, job.origin().name());
      optional(out, job.runningSince(), ReportCodec::instant);
      optional(out, job.nextRun(), ReportCodec::instant);
      optional(out, job.waitingSince(), ReportCodec::instant);
      optional(out, job.blockedBy(), ReportCodec::text);
    }
  }

  private static void readDetails(DataInputStream in, List<JobStatus> jobs) throws IOException {
    for (int left = in.readInt(); left > 0; left--) {
      int at = in.readInt();
      if (at < 0 || at >= jobs.size()) {
        throw new IOException("There is no job at position " + at);
      }
      var job = jobs.get(at);
      var lost = optional(in, ReportCodec::runOrLoss);
      jobs.set(
          at,
          new JobStatus(
              job.name(),
              job.schedule(),
              job.instance(),
              lost == null ? job.lastRun() : lost,
              optional(in, ReportCodec::runOrLoss),
              origin(text(in), job.origin()),
              optional(in, ReportCodec::instant),
              optional(in, ReportCodec::instant),
              optional(in, ReportCodec::instant),
              optional(in, ReportCodec::text)));
    }
  }

  /** Parses an origin, falling back to {@code otherwise} for one added by a later version. */
  private static Origin origin(String name, Origin otherwise) {
    return Stream.of(Origin.values())
        .filter(origin -> origin.name().equals(name))
        .findAny()
        .orElse(otherwise);
  }

  private static void runOrLoss(DataOutputStream out, JobStatus.Run run) throws IOException {
    run(out, run);
    out.writeBoolean(run.lost());
  }

  private static JobStatus.Run runOrLoss(DataInputStream in) throws IOException {
    var run = run(in);
    return new JobStatus.Run(
        run.instance(), run.started(), run.duration(), run.exceptionType(), in.readBoolean());
  }

  private static JobStatus job(DataInputStream in) throws IOException {
    return new JobStatus(
        text(in),
        optional(in, ReportCodec::text),
        optional(in, ReportCodec::text),
        optional(in, ReportCodec::run));
  }

  private static void run(DataOutputStream out, JobStatus.Run run) throws IOException {
    text(out, run.instance());
    out.writeLong(run.started().toEpochMilli());
    out.writeLong(run.duration().toMillis());
    optional(out, run.exceptionType(), ReportCodec::text);
  }

  private static JobStatus.Run run(DataInputStream in) throws IOException {
    return new JobStatus.Run(text(in), instant(in), duration(in), optional(in, ReportCodec::text));
  }

  private static void cache(DataOutputStream out, CacheStatus cache) throws IOException {
    text(out, cache.name());
    list(out, cache.clears(), ReportCodec::clear);
  }

  private static void clear(DataOutputStream out, CacheStatus.Clear clear) throws IOException {
    out.writeLong(clear.time().toEpochMilli());
    text(out, clear.cause());
    text(out, clear.reason());
  }

  private static CacheStatus.Clear clear(DataInputStream in) throws IOException {
    return new CacheStatus.Clear(instant(in), text(in), text(in));
  }

  private static void setting(DataOutputStream out, Map.Entry<String, String> setting)
      throws IOException {
    text(out, setting.getKey());
    text(out, setting.getValue());
  }

  private static Map<String, String> settings(DataInputStream in) throws IOException {
    var settings = new TreeMap<String, String>();
    list(in, from -> Map.entry(text(from), text(from)))
        .forEach(setting -> settings.put(setting.getKey(), setting.getValue()));
    return settings;
  }

  private static void owner(DataOutputStream out, Owner owner) throws IOException {
    optional(out, owner.shards(), ReportCodec::text);
    out.writeInt(owner.shard());
    optional(out, owner.instance(), ReportCodec::text);
  }

  private static Owner owner(DataInputStream in) throws IOException {
    return new Owner(
        optional(in, ReportCodec::text), in.readInt(), optional(in, ReportCodec::text));
  }

  private static void failure(DataOutputStream out, Failure failure) throws IOException {
    out.writeUTF(failure.name());
    text(out, failure.address());
    out.writeBoolean(failure.instance());
    instant(out, failure.time());
    optional(out, failure.replacedBy(), ReportCodec::text);
    text(out, failure.witness());
    out.writeLong(failure.witnessAge().toMillis());
  }

  /** The name stays as it is, like those in the member list, because a dismissal needs it. */
  private static Failure failure(DataInputStream in) throws IOException {
    return new Failure(
        in.readUTF(),
        text(in),
        in.readBoolean(),
        instant(in),
        optional(in, ReportCodec::text),
        text(in),
        duration(in));
  }

  /** Escapes the text of a problem. One that is too long ends after a whole word. */
  private static String sentences(String text) {
    int end =
        text.length() > MAX_PROBLEM_LENGTH ? text.lastIndexOf(' ', MAX_PROBLEM_LENGTH - 4) : -1;
    return UntrustedText.escape(
        end < 0 ? text : text.substring(0, end) + " ...", MAX_PROBLEM_LENGTH);
  }

  private static void text(DataOutputStream out, String text) throws IOException {
    out.writeUTF(UntrustedText.escape(text));
  }

  private static String text(DataInputStream in) throws IOException {
    return UntrustedText.escape(in.readUTF());
  }

  private static void instant(DataOutputStream out, Instant time) throws IOException {
    out.writeLong(time.toEpochMilli());
  }

  private static Instant instant(DataInputStream in) throws IOException {
    return Instant.ofEpochMilli(in.readLong());
  }

  private static Duration duration(DataInputStream in) throws IOException {
    return Duration.ofMillis(Math.max(0, in.readLong()));
  }

  private static <T> void optional(DataOutputStream out, @Nullable T value, Writer<T> writer)
      throws IOException {
    out.writeBoolean(value != null);
    if (value != null) {
      writer.write(out, value);
    }
  }

  private static <T> @Nullable T optional(DataInputStream in, Reader<T> reader) throws IOException {
    return in.readBoolean() ? reader.read(in) : null;
  }

  private static <T> void list(DataOutputStream out, Collection<T> values, Writer<T> writer)
      throws IOException {
    out.writeInt(values.size());
    for (var value : values) {
      writer.write(out, value);
    }
  }

  private static <T> List<T> list(DataInputStream in, Reader<T> reader) throws IOException {
    var values = new ArrayList<T>();
    for (int left = in.readInt(); left > 0; left--) {
      values.add(reader.read(in));
    }
    return values;
  }
}
