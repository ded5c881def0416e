package io.memberlist.cli;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Set;
import java.util.zip.GZIPInputStream;

/** Files and pipes that people name as inputs. */
public final class InputFile {

  /** For what {@link #unpacked} and its stream throw, which often has no message. */
  public static final String DAMAGED_GZIP =
      "the gzip data is cut off or damaged; copy the file again";

  private static final int GZIP = 0x1f;
  private static final Set<String> STANDARD = Set.of("-", "/dev/stdin", "/dev/fd/0");

  private InputFile() {}

  /** Whether the name means standard input. */
  public static boolean isStandard(String name) {
    return STANDARD.contains(name);
  }

  /** A file, or a pipe, from which nothing is read ahead of what is there. */
  public static InputStream open(String name, Stdio stdio) throws IOException {
    return isStandard(name) ? new BufferedInputStream(stdio.in()) : file(name);
  }

  /** The same without a name for standard input. */
  public static InputStream file(String name) throws IOException {
    var file = Path.of(name);
    if (!Files.exists(file)) {
      throw new NoSuchFileException(name);
    }
    if (Files.isDirectory(file)) {
      throw new IOException(name + " is a directory; name a file in it");
    }
    if (!Files.isReadable(file)) {
      throw new AccessDeniedException(name);
    }
    return new BufferedInputStream(new FileInputStream(name));
  }

  /** The same without its packing, if it is gzip. */
  public static InputStream unpacked(InputStream in) throws IOException {
    return peek(in) == GZIP ? new BufferedInputStream(new GZIPInputStream(in)) : in;
  }

  /** The next byte, which stays; -1 at the end. */
  public static int peek(InputStream in) throws IOException {
    in.mark(1);
    int next = in.read();
    in.reset();
    return next;
  }

  /** Text in UTF-8, or in what a byte-order mark says, as Windows writes it. */
  public static BufferedReader text(InputStream in) throws IOException {
    return new BufferedReader(new InputStreamReader(in, charset(in)));
  }

  /** Leaves out the mark. */
  private static Charset charset(InputStream in) throws IOException {
    return switch (peek(in)) {
      case 0xef -> skipMark(in, 3, StandardCharsets.UTF_8);
      case 0xff -> skipMark(in, 2, StandardCharsets.UTF_16LE);
      case 0xfe -> skipMark(in, 2, StandardCharsets.UTF_16BE);
      default -> StandardCharsets.UTF_8;
    };
  }

  private static Charset skipMark(InputStream in, int length, Charset charset) throws IOException {
    in.mark(length);
    var mark = new String(in.readNBytes(length), charset);
    if (!mark.equals("\ufeff")) {
      in.reset();
      return StandardCharsets.UTF_8;
    }
    return charset;
  }
}
