package io.memberlist.cli.decode;

import io.memberlist.Keyring;
import io.memberlist.cli.AccessOptions;
import io.memberlist.cli.Json;
import io.memberlist.cli.Stdio;
import io.memberlist.cli.Timestamp;
import io.memberlist.internal.wire.CodecRefusal;
import org.jspecify.annotations.Nullable;

/**
 * Decodes inputs with the given keys, prints the results, and remembers whether any input was
 * invalid.
 */
final class ResultPrinter {

  /** A decoding method of {@link Dissection}, such as {@link Dissection#ofPacket}. */
  @FunctionalInterface
  interface Reading {
    Inspection of(String label, Keyring keyring, byte[] bytes);
  }

  private final Stdio stdio;
  private final boolean json;
  private final AccessOptions access;
  private Keyring keyring;
  private boolean flawed;

  /**
   * Reads the keys.
   *
   * @throws IllegalArgumentException if a key is invalid
   */
  ResultPrinter(Stdio stdio, boolean json, AccessOptions access) {
    this.stdio = stdio;
    this.json = json;
    this.access = access;
    this.keyring = access.keyring();
  }

  /** Returns whether this printer has reported an error, such as invalid or truncated input. */
  boolean flawed() {
    return flawed;
  }

  /** Prints an error about the input on standard error, and sets {@link #flawed}. */
  void complain(String sentence) {
    flawed = true;
    stdio.complain(sentence);
  }

  /** Decodes and prints an input that is not from a capture. */
  void show(Reading reading, byte[] bytes) {
    show(Json.object(), "", inspect(reading, bytes), null);
  }

  /**
   * Decodes and prints a captured packet or stream, with its time and addresses.
   *
   * @param cut the first truncated frame, or null
   */
  void show(
      CapturedFrame frame,
      String carrier,
      String from,
      String to,
      Reading reading,
      byte[] bytes,
      @Nullable CapturedFrame cut) {
    var time = Timestamp.utc(frame.time());
    var head =
        Json.object().put("n", frame.number()).put("ts", time).put("from", from).put("to", to);
    var title = "%s  %s  %s %s -> %s".formatted(frame.number(), time, carrier, from, to);
    show(head, title, inspect(reading, bytes), cut == null ? null : cut.cutText());
  }

  private Inspection inspect(Reading reading, byte[] bytes) {
    var found = reading.of(access.label(), keyring, bytes);
    var problem = found.problem();
    boolean fits = problem == null || problem.refusal() != CodecRefusal.NO_KEY_FITS;
    var otherKeys = fits ? null : access.otherKeyring();
    if (otherKeys != null) {
      var other = reading.of(access.label(), otherKeys, bytes);
      if (other.problem() == null) {
        keyring = otherKeys;
        return other;
      }
    }
    return found;
  }

  private void show(Json head, String title, Inspection found, @Nullable String cut) {
    flawed |= found.problem() != null || cut != null;
    if (json) {
      found.tree().forEach(head::put);
      if (cut != null) {
        head.put("error", Json.object().put("class", "cut-off").put("at", -1).put("text", cut));
      }
      stdio.println(head);
      return;
    }
    if (!title.isEmpty()) {
      stdio.println(title);
    }
    stdio.println(InspectionText.of(found, cut, stdio.colour()));
  }
}
