package io.memberlist.cli.decode;

import io.memberlist.Keyring;
import io.memberlist.cli.AccessOptions;
import io.memberlist.cli.Json;
import io.memberlist.cli.Stdio;
import io.memberlist.cli.Timestamp;
import io.memberlist.internal.wire.Refusal;
import org.jspecify.annotations.Nullable;

/**
 * Takes inputs apart with the keys that were given, whichever way they were meant; prints what is
 * found, and remembers whether all of it was right.
 */
final class ResultPrinter {

  /** How to read an input: one of {@link Dissection}'s. */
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
   * @throws IllegalArgumentException for what is no key
   */
  ResultPrinter(Stdio stdio, boolean json, AccessOptions access) {
    this.stdio = stdio;
    this.json = json;
    this.access = access;
    this.keyring = access.keyring();
  }

  /** Whether something could not be decoded. */
  boolean flawed() {
    return flawed;
  }

  /** Tells people about something that could not be decoded at all. */
  void complain(String sentence) {
    flawed = true;
    stdio.complain(sentence);
  }

  /** An input without a place of its own. */
  void show(Reading reading, byte[] bytes) {
    show(Json.object(), "", inspect(reading, bytes), null);
  }

  /**
   * Something captured.
   *
   * @param cut the frame of which the capture kept too little; null if everything is there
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
    boolean fits = problem == null || problem.refusal() != Refusal.NO_KEY_FITS;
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
