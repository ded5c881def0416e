package io.memberlist.cli.decode;

import io.memberlist.cli.AccessOptions;
import io.memberlist.cli.Blob;
import io.memberlist.cli.InputFile;
import io.memberlist.cli.Interruption;
import io.memberlist.cli.Stdio;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Decodes packets and streams. It continues after a malformed one, but then exits with 1. */
@Command(
    name = "decode",
    description = {
      "Explains packets and captures.",
      "It shows every layer and message with its offset. Invalid input is decoded as far as"
          + " possible and gives exit code 1."
    },
    footer = {
      "%nExamples:",
      "  memberlist decode 0082a44e6f6465a162a55365714e6f01",
      "  memberlist decode --key file:key.txt --label prod --json < packets.hex",
      "  memberlist decode --stream 0683a44a6f696ec3…",
      "  memberlist decode --pcap capture.pcapng --port 7946",
      "  tcpdump -i any -U -w - port 7946 | memberlist decode --pcap -"
    },
    sortOptions = false)
public final class DecodeCommand implements Callable<Integer> {

  private static final String STANDARD_INPUT = "-";

  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "HEX|FILE",
      arity = "0..*",
      description =
          "Packets in hex (0082a4, 00:82:a4, 0x00 0x82 0xa4), capture files, or files with one"
              + " packet per line. Default: standard input.")
  private List<String> inputs = new ArrayList<>();

  @Option(names = "--stream", description = "Treats each input as a TCP request.")
  private boolean stream;

  @Option(
      names = "--answer",
      description = "Treats each input as a TCP response, without a label header.")
  private boolean answer;

  @Option(
      names = "--pcap",
      paramLabel = "FILE",
      description =
          "Reads pcap or pcapng, optionally gzipped; - streams standard input. Shows UDP packets"
              + " and reassembled TCP streams.")
  private @Nullable String pcap;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      defaultValue = "0",
      description = "With --pcap: only traffic from or to this port.")
  private int port;

  @Mixin private AccessOptions access = new AccessOptions();

  @Option(names = "--json", description = "Prints one JSON object per input.")
  private boolean json;

  private final Stdio stdio;

  /** Creates the command. */
  public DecodeCommand(Stdio stdio) {
    this.stdio = stdio;
  }

  @Override
  public Integer call() throws IOException {
    var printer = printer();
    var arguments = parsed();
    if (pcap != null) {
      read(pcap, true, printer);
    } else if (arguments.isEmpty()) {
      read(STANDARD_INPUT, false, printer);
    }
    for (var argument : arguments) {
      if (argument.bytes() != null) {
        printer.show(reading(), argument.bytes());
      } else {
        read(argument.text(), false, printer);
      }
    }
    return printer.flawed() ? 1 : 0;
  }

  private ResultPrinter printer() {
    try {
      return new ResultPrinter(stdio, json, access);
    } catch (IllegalArgumentException e) {
      throw wrong(String.valueOf(e.getMessage()), e);
    }
  }

  /** A command-line input: decoded hex, or a file name if {@code bytes} is null. */
  private record Argument(String text, byte @Nullable [] bytes) {}

  /** Parses all arguments up front, so that nothing is decoded if one is neither hex nor a file. */
  private List<Argument> parsed() {
    return inputs.stream().map(this::parsed).toList();
  }

  private Argument parsed(String input) {
    try {
      return new Argument(input, Blob.parseHex(input));
    } catch (IllegalArgumentException e) {
      if (InputFile.isStandard(input) || new File(input).exists()) {
        return new Argument(input, null);
      }
      // The text is not quoted, because it may be a key that lacks its --key.
      throw wrong(
          "input " + (inputs.indexOf(input) + 1) + " is not hex, and no file has this name", e);
    }
  }

  private ParameterException wrong(String sentence, IllegalArgumentException e) {
    return new ParameterException(spec.commandLine(), sentence, e);
  }

  /** Decodes a capture, or a text file with one hex input per line. */
  private void read(String name, boolean mustBeCapture, ResultPrinter printer) throws IOException {
    boolean live = InputFile.isStandard(name);
    if (live && stdio.terminal()) {
      stdio.complain("Reading hex packets from the terminal, one per line; see decode --help");
    }
    try (var in = InputFile.unpacked(InputFile.open(name, stdio))) {
      if (mustBeCapture || CaptureReader.isCapture(in)) {
        capture(live, CaptureReader.open(live ? "the input" : name, in), printer);
      } else if (lines(InputFile.text(in), printer) == 0 && !live) {
        printer.complain(name + " is empty");
      }
    } catch (DamagedCaptureException e) {
      printer.complain(String.valueOf(e.getMessage()));
    } catch (EOFException | ZipException _) {
      printer.complain(InputFile.DAMAGED_GZIP);
    }
  }

  /**
   * Decodes a capture. If it comes from standard input ({@code live}), its unfinished TCP streams
   * are printed even after Ctrl-C.
   */
  private void capture(boolean live, CaptureReader reader, ResultPrinter printer)
      throws IOException {
    var decoder = new CaptureDecoder(port, printer);
    if (!live) {
      decoder.decode(reader, stdio);
      return;
    }
    var interruption = Interruption.on(() -> decoder.end(stdio));
    try {
      decoder.decode(reader, stdio);
    } finally {
      interruption.cancel();
    }
  }

  /** Decodes each non-blank line and returns their count. */
  private int lines(BufferedReader in, ResultPrinter printer) throws IOException {
    int number = 0;
    int found = 0;
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      number++;
      if (!line.isBlank()) {
        found++;
        line(number, line, printer);
      }
    }
    return found;
  }

  private void line(int number, String line, ResultPrinter printer) {
    byte[] input;
    try {
      input = Blob.parseHex(line);
    } catch (IllegalArgumentException e) {
      printer.complain("line " + number + " is " + e.getMessage());
      return;
    }
    printer.show(reading(), input);
  }

  private ResultPrinter.Reading reading() {
    if (answer) {
      return Dissection::ofAnswer;
    }
    return stream ? Dissection::ofDialled : Dissection::ofPacket;
  }
}
