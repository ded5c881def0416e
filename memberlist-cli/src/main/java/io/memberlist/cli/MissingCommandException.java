package io.memberlist.cli;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** A usage error for a missing subcommand. Unlike other usage errors, it also prints the help. */
public final class MissingCommandException extends ParameterException {
  private static final long serialVersionUID = 1L;

  /** Creates an error that prints the help of {@code spec}, followed by {@code sentence}. */
  public MissingCommandException(CommandSpec spec, String sentence) {
    super(spec.commandLine(), sentence);
  }
}
