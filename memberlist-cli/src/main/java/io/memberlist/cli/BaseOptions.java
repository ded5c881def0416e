package io.memberlist.cli;

import io.memberlist.Config;
import picocli.CommandLine.Option;

/** Configuration options shared by the {@code agent} and {@code cluster} commands. */
public final class BaseOptions {

  @Option(
      names = "--preset",
      paramLabel = "lan|wan|local",
      defaultValue = "lan",
      description = "Base configuration; default ${DEFAULT-VALUE}.")
  private Preset preset = Preset.LAN;

  @Option(
      names = "--compress",
      paramLabel = "true|false",
      arity = "0..1",
      fallbackValue = "true",
      defaultValue = "true",
      description = "Compression; default ${DEFAULT-VALUE}.")
  private boolean compress;

  @Option(
      names = "--improved",
      paramLabel = "true|false",
      arity = "0..1",
      fallbackValue = "true",
      defaultValue = "false",
      description = "Enables this library's protocol improvements.")
  private boolean improved;

  /** Creates the options, whose values Picocli then sets. */
  public BaseOptions() {}

  /** Returns the preset, whose defaults the other options override. */
  public Preset preset() {
    return preset;
  }

  /** Returns whether compression is on. */
  public boolean compress() {
    return compress;
  }

  /** Returns a builder with these options applied, to which a command adds its own. */
  public Config.Builder builder() {
    var builder = preset.builder().enableCompression(compress);
    if (improved) {
      builder.withImprovements();
    }
    return builder;
  }
}
