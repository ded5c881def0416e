package io.memberlist.cli;

import io.memberlist.Config;
import java.util.Locale;

/** The values of {@code --preset}. */
public enum Preset {
  /** For a local network. */
  LAN,
  /** For a wide-area network. */
  WAN,
  /** For a single machine. */
  LOCAL;

  /** Returns a builder with this preset's defaults. */
  public Config.Builder builder() {
    return switch (this) {
      case LAN -> Config.lan();
      case WAN -> Config.wan();
      case LOCAL -> Config.local();
    };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
