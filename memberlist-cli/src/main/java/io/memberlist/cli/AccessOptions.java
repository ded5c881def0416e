package io.memberlist.cli;

import io.memberlist.Keyring;
import io.memberlist.internal.net.PlainText;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options for a cluster's label and encryption keys. */
public final class AccessOptions {

  @Option(
      names = "--label",
      paramLabel = "LABEL",
      defaultValue = "",
      description = "Cluster label; default: none.")
  private String label = "";

  @Option(
      names = "--key",
      paramLabel = "KEY",
      description =
          "Encryption key as base64, hex:… or raw text. Other users can see arguments, so prefer"
              + " env:VARIABLE or file:PATH (a key or keyring file). Repeatable; the first key"
              + " encrypts.")
  private List<String> keys = new ArrayList<>();

  private @Nullable List<Keys.Text> texts;

  /** Creates the options, whose values picocli then sets. */
  public AccessOptions() {}

  /** Returns the cluster label, or an empty string. */
  public String label() {
    return PlainText.of(label);
  }

  /**
   * Returns the keyring, which is empty without {@code --key}.
   *
   * @throws IllegalArgumentException if a key is invalid
   */
  public Keyring keyring() {
    return Keys.ring(texts(), false);
  }

  /** Returns whether any key consists of 32 base64 characters, and so could also be raw text. */
  public boolean ambiguous() {
    return texts().stream().anyMatch(Keys.Text::ambiguous);
  }

  /**
   * Returns a fallback for {@link #keyring}, in which each {@linkplain #ambiguous ambiguous} key is
   * decoded the other way. Returns null if no key is ambiguous.
   */
  public @Nullable Keyring otherKeyring() {
    return ambiguous() ? Keys.ring(texts(), true) : null;
  }

  private List<Keys.Text> texts() {
    if (texts == null) {
      texts = keys.stream().map(Keys.Text::of).toList();
    }
    return texts;
  }
}
