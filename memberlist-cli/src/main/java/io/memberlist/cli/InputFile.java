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

/** Opens the files and pipes that the user names as input. */
public final class InputFile {

  /**
   * The error message for damaged gzip input. The JDK's exceptions for it often have no message.
   */
  public static final String DAMAGED_GZIP =
      "the gzip data is cut off or damaged; copy the file again";

  private static final int GZIP = 0x1f;
  private static final Set<String> STANDARD = Set.of("-", "/dev/stdin", "/dev/fd/0");

  private InputFile() {}

  /** Returns whether the name means standard input. */
  public static boolean isStandard(String name) {
    return STANDARD.contains(name);
  }

  /** Opens a file, a pipe or standard input. Buffering does not delay data from a pipe. */
  public static InputStream open(String name, Stdio stdio) throws IOException {
    return isStandard(name) ? new BufferedInputStream(stdio.in()) : file(name);
  }

  /** Opens a file. Unlike {@link #open}, this does not treat {@code -} as standard input. */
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

  /** Decompresses the stream if it is gzip; otherwise returns it unchanged. */
  public static InputStream unpacked(InputStream in) throws IOException {
    return peek(in) == GZIP ? new BufferedInputStream(new GZIPInputStream(in)) : in;
  }

  /** Returns the next byte without consuming it, or -1 at the end. */
  public static int peek(InputStream in) throws IOException {
    in.mark(1);
    int next = in.read();
    in.reset();
    return next;
  }

  /** Returns a reader for UTF-8, or for UTF-16 if a byte-order mark says so (common on Windows). */
  public static BufferedReader text(InputStream in) throws IOException {
    return new BufferedReader(new InputStreamReader(in, charset(in)));
  }

  /** Detects the charset and consumes any byte-order mark. */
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
