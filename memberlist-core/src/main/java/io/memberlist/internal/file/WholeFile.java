package io.memberlist.internal.file;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.nio.file.attribute.PosixFilePermission.GROUP_READ;
import static java.nio.file.attribute.PosixFilePermission.GROUP_WRITE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_READ;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Arrays;
import java.util.EnumSet;
import org.jspecify.annotations.Nullable;

/**
 * Writes a file durably, and atomically where that is possible. A new file is accessible to its
 * owner only. An existing one keeps its owner, group, permissions and ACL, and stays where a link
 * or a mount has put it.
 */
public final class WholeFile {

  private WholeFile() {}

  /**
   * Replaces the content of a file. The format of the text must allow trailing spaces.
   *
   * @throws IOException if writing failed, in which case the file has its old content
   */
  public static void write(Path file, String text) throws IOException {
    write(file, text, false);
  }

  /**
   * Like {@link #write(Path, String)}, but never lets the default ACL of the folder give anybody
   * access.
   */
  public static void writeSecret(Path file, String text) throws IOException {
    write(file, text, groupHasMoreRights(file));
  }

  /**
   * A replacement inherits the default ACL of its folder, which Java can neither see nor remove.
   * Its entries get at most the group's rights, so they matter only if others lack some of those.
   */
  private static boolean groupHasMoreRights(Path file) throws IOException {
    var view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
    if (view == null || !Files.exists(file)) {
      return false;
    }
    var rights = view.readAttributes().permissions();
    return (rights.contains(GROUP_READ) && !rights.contains(OTHERS_READ))
        || (rights.contains(GROUP_WRITE) && !rights.contains(OTHERS_WRITE));
  }

  private static void write(Path file, String text, boolean inPlace) throws IOException {
    var target = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
    var bytes = text.getBytes(StandardCharsets.UTF_8);
    // A blocking FileChannel call fails on a thread that has been interrupted, as at a shutdown.
    boolean interrupted = Thread.interrupted();
    try {
      if (inPlace || Files.isSymbolicLink(target) || !replace(target, bytes)) {
        overwriteInSteps(target, bytes);
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /**
   * Writes a new file and renames it to the target. The new file is prepared in a private folder,
   * because it has the target's permissions for a moment before it has its group and ACL.
   *
   * @return false if that is impossible: the folder may be read-only, the target may be a mount
   *     point, and only root can give a file to another owner
   */
  private static boolean replace(Path target, byte[] bytes) throws IOException {
    Path staging;
    try {
      staging = Files.createTempDirectory(target.getParent(), ".memberlist");
    } catch (IOException _) {
      return false;
    }
    var copy = staging.resolve("copy");
    Path replacement = copy;
    try {
      if (!Files.exists(target)) {
        replacement = Files.createTempFile(staging, null, null);
      } else if (!copyWithAccessRights(target, copy)) {
        return false;
      }
      writeEvenIfReadOnly(replacement, bytes);
      return rename(replacement, target);
    } finally {
      Files.deleteIfExists(replacement);
      Files.delete(staging);
    }
  }

  /**
   * Java has no API for POSIX ACLs, but a copy carries them along with the extended attributes.
   * Permissions alone would hand the ACL's mask to the owning group.
   */
  private static boolean copyWithAccessRights(Path original, Path copy) {
    try {
      Files.copy(original, copy, COPY_ATTRIBUTES);
      var view = Files.getFileAttributeView(copy, PosixFileAttributeView.class);
      if (view != null) {
        // Files.copy does not report that it could not keep the owner, but these calls do.
        var wanted = Files.readAttributes(original, PosixFileAttributes.class);
        view.setGroup(wanted.group());
        view.setOwner(wanted.owner());
        view.setPermissions(wanted.permissions());
      }
      return Files.isRegularFile(copy);
    } catch (IOException _) {
      return false;
    }
  }

  /** The copy of a read-only file is read-only too, which only root could ignore. */
  private static void writeEvenIfReadOnly(Path copy, byte[] bytes) throws IOException {
    var view = Files.getFileAttributeView(copy, PosixFileAttributeView.class);
    if (view == null) {
      writeAndSync(copy, bytes);
      return;
    }
    var permissions = view.readAttributes().permissions();
    var writable = EnumSet.of(PosixFilePermission.OWNER_WRITE);
    writable.addAll(permissions);
    view.setPermissions(writable);
    writeAndSync(copy, bytes);
    view.setPermissions(permissions);
  }

  private static boolean rename(Path replacement, Path target) {
    try {
      Files.move(replacement, target, ATOMIC_MOVE);
    } catch (IOException _) {
      return false;
    }
    syncFolder(target.getParent());
    return true;
  }

  /** Makes a rename durable. */
  private static void syncFolder(@Nullable Path folder) {
    if (folder == null) {
      return;
    }
    try (var channel = FileChannel.open(folder, READ)) {
      channel.force(true);
    } catch (IOException _) {
      // Windows cannot open a folder. The file is complete in any case.
    }
  }

  /**
   * Changes the content and the length in separate steps, of which the latter only adds or removes
   * trailing spaces. A crash between them thus leaves the old or the new text.
   */
  private static void overwriteInSteps(Path file, byte[] bytes) throws IOException {
    var before = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
    int length = Math.max(before.length, bytes.length);
    try {
      writeAndSync(file, padded(before.length < length ? before : bytes, length));
      writeAndSync(file, bytes);
    } catch (IOException e) {
      if (before.length > 0) {
        Files.write(file, before);
      }
      throw e;
    }
  }

  private static byte[] padded(byte[] bytes, int length) {
    var padded = Arrays.copyOf(bytes, length);
    Arrays.fill(padded, bytes.length, length, (byte) ' ');
    return padded;
  }

  /** Truncates last, so that a file that is written in place is never empty. */
  private static void writeAndSync(Path file, byte[] bytes) throws IOException {
    try (var channel = FileChannel.open(file, CREATE, WRITE)) {
      var buffer = ByteBuffer.wrap(bytes);
      while (buffer.hasRemaining()) {
        channel.write(buffer);
      }
      channel.truncate(bytes.length);
      if (channel.size() > 0) { // A pseudo-file has no size, and cannot be synced.
        channel.force(true);
      }
    }
  }
}
