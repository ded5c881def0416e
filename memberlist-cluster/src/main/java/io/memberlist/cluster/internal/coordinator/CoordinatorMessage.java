package io.memberlist.cluster.internal.coordinator;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What instances tell each other. Unknown types and trailing bytes are left to later versions. */
interface CoordinatorMessage {

  byte STATUS = 1;
  byte RUN = 2;
  byte ANSWER = 3;

  /**
   * The state of an instance.
   *
   * @param startId a random number for this start of the node
   * @param start its place in line, in milliseconds since 1970
   * @param released whether it knows of a hand-over, and has seen no coordinator since
   * @param question asks for the receiver's status, unless it is 0
   * @param answer the question that this status answers, or 0
   * @param informedNanos for how long it has been in a position to hear every announcement
   * @param listedAs in a question or an answer, the address at which it lists the receiver, if any
   * @param runs the latest run of each job, as far as the instance knows
   * @param adopts whether it can run due times that it has not seen
   * @param waiting due times that have not run. The first version ends before these two fields.
   */
  record Status(
      long startId,
      long start,
      long uptimeNanos,
      Role role,
      boolean released,
      long question,
      long answer,
      long informedNanos,
      String listedAs,
      List<Run> runs,
      boolean adopts,
      List<Waiting> waiting)
      implements CoordinatorMessage {
    @Override
    public void write(DataOutputStream out) throws IOException {
      out.writeByte(STATUS);
      out.writeLong(startId);
      out.writeLong(start);
      out.writeLong(uptimeNanos);
      out.writeByte(role.ordinal());
      out.writeBoolean(released);
      out.writeLong(question);
      out.writeLong(answer);
      out.writeLong(informedNanos);
      out.writeUTF(listedAs);
      out.writeShort(runs.size());
      for (var run : runs) {
        run.writeFields(out);
      }
      out.writeBoolean(adopts);
      out.writeShort(waiting.size());
      for (var time : waiting) {
        time.write(out);
      }
    }

    static Status read(DataInputStream in) throws IOException {
      long startId = in.readLong();
      long start = in.readLong();
      long uptime = in.readLong();
      int role = in.readUnsignedByte();
      boolean released = in.readBoolean();
      long question = in.readLong();
      long answer = in.readLong();
      long informed = in.readLong();
      var listedAs = in.readUTF();
      var runs = new ArrayList<Run>();
      for (int left = in.readUnsignedShort(); left > 0; left--) {
        runs.add(Run.read(in));
      }
      boolean extended = in.available() > 0;
      boolean adopts = extended && in.readBoolean();
      var waiting = new ArrayList<Waiting>();
      for (int left = extended ? in.readUnsignedShort() : 0; left > 0; left--) {
        waiting.add(Waiting.read(in));
      }
      if (role >= Role.values().length) {
        throw new IOException("unknown role " + role);
      }
      return new Status(
          startId,
          start,
          uptime,
          Role.values()[role],
          released,
          question,
          answer,
          informed,
          listedAs,
          runs,
          adopts,
          waiting);
    }
  }

  /**
   * A due time that waits for a coordinator.
   *
   * @param due in milliseconds since 1970
   * @param overlapped whether it came during an earlier run of its job
   */
  record Waiting(String job, long due, long ageNanos, boolean overlapped) {

    void write(DataOutputStream out) throws IOException {
      out.writeUTF(job);
      out.writeLong(due);
      out.writeLong(ageNanos);
      out.writeBoolean(overlapped);
    }

    static Waiting read(DataInputStream in) throws IOException {
      return new Waiting(Run.readJob(in), in.readLong(), in.readLong(), in.readBoolean());
    }
  }

  /**
   * Announces a due time before it starts, or reports its end.
   *
   * @param due in milliseconds since 1970
   * @param startId identifies the instance that runs it
   */
  record Run(String job, long due, long startId, boolean ended) implements CoordinatorMessage {

    static final int LONGEST_JOB = 1000;

    Run end() {
      return new Run(job, due, startId, true);
    }

    @Override
    public void write(DataOutputStream out) throws IOException {
      out.writeByte(RUN);
      writeFields(out);
    }

    void writeFields(DataOutputStream out) throws IOException {
      out.writeUTF(job);
      out.writeLong(due);
      out.writeLong(startId);
      out.writeBoolean(ended);
    }

    static Run read(DataInputStream in) throws IOException {
      return new Run(readJob(in), in.readLong(), in.readLong(), in.readBoolean());
    }

    static String readJob(DataInputStream in) throws IOException {
      var job = in.readUTF();
      if (job.length() > LONGEST_JOB) {
        throw new IOException("the name of a job is too long");
      }
      return job;
    }
  }

  /** Confirms an announced run, or objects because another instance announced it first. */
  record Answer(Run run, boolean confirmed) implements CoordinatorMessage {
    @Override
    public void write(DataOutputStream out) throws IOException {
      out.writeByte(ANSWER);
      run.writeFields(out);
      out.writeBoolean(confirmed);
    }
  }

  void write(DataOutputStream out) throws IOException;

  default byte[] encode() {
    var bytes = new ByteArrayOutputStream();
    try {
      write(new DataOutputStream(bytes));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /** Returns the message, or empty if it is unknown or malformed. */
  static Optional<CoordinatorMessage> decode(byte[] bytes) {
    var in = new DataInputStream(new ByteArrayInputStream(bytes));
    try {
      return switch (in.readByte()) {
        case STATUS -> Optional.of(Status.read(in));
        case RUN -> Optional.of(Run.read(in));
        case ANSWER -> Optional.of(new Answer(Run.read(in), in.readBoolean()));
        default -> Optional.empty();
      };
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
