package io.memberlist.cli;

import io.memberlist.Keyring;
import io.memberlist.internal.net.PlainText;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What one must know to understand a cluster: its label and its keys. */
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

  /** Picocli fills them. */
  public AccessOptions() {}

  /** Empty for none. */
  public String label() {
    return PlainText.of(label);
  }

  /**
   * Empty for no encryption.
   *
   * @throws IllegalArgumentException for what is no key
   */
  public Keyring keyring() {
    return Keys.ring(texts(), false);
  }

  /** Whether one of the keys can be understood in two ways. */
  public boolean ambiguous() {
    return texts().stream().anyMatch(Keys.Text::ambiguous);
  }

  /** What else the keys can mean, to be tried when {@link #keyring} does not fit; mostly null. */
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
