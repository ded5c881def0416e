package io.memberlist.spring.internal.config;

import io.memberlist.Keyring;
import io.memberlist.internal.file.WholeFile;
import io.memberlist.internal.text.SettingText;
import io.memberlist.spring.autoconfigure.MemberlistConfigProperties;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.internal.config.checks.InvalidMemberlistKeyException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.json.JsonParseException;
import org.springframework.boot.json.JsonParserFactory;
import org.springframework.core.env.Environment;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.Resource;
import org.springframework.util.ResourceUtils;

/**
 * A keyring file in Serf's format, a JSON array of base64 strings with the primary key first. If
 * the file is writable, it is rewritten whenever the keys change.
 */
public final class KeyringFile {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.lifecycle");

  /** The property that names the file. */
  public static final String PROPERTY = "memberlist.encryption.keyring-file";

  private final Resource resource;

  public KeyringFile(Resource resource) {
    this.resource = resource;
  }

  /**
   * Returns the configured file, or null if the property is not set. As elsewhere in Spring Boot, a
   * path without a scheme refers to the file system; the classpath is only a fallback.
   *
   * <p>In a test, a file that exists only in production counts as not set.
   *
   * @throws InvalidMemberlistKeyException if the property is set but empty
   */
  public static @Nullable KeyringFile of(MemberlistProperties properties, Environment environment) {
    if (!TestMode.isOn(environment)) {
      return configured(properties, environment);
    }
    var text = environment.resolvePlaceholders("${" + PROPERTY + ":}");
    var file = text.isBlank() || text.contains("${") ? null : configured(properties, environment);
    return file != null && file.resource.exists() ? file : null;
  }

  private static @Nullable KeyringFile configured(
      MemberlistProperties properties, Environment environment) {
    var text = MemberlistConfigProperties.plain(environment.getProperty(PROPERTY));
    if (text != null && text.isEmpty()) {
      throw new InvalidMemberlistKeyException(
          PROPERTY, "it is set but empty. Remove it to disable encryption.");
    }
    var bound = properties.getEncryption().getKeyringFile();
    if (bound == null) {
      return null;
    }
    if (text == null || ResourceUtils.isUrl(text)) {
      return new KeyringFile(bound);
    }
    var file = new FileSystemResource(text);
    return new KeyringFile(file.exists() || !bound.exists() ? file : bound);
  }

  /** Returns the keys as strings. */
  public List<String> keys() {
    List<Object> entries;
    try {
      var text = SettingText.decode(resource.getContentAsByteArray());
      entries = JsonParserFactory.getJsonParser().parseList(text);
    } catch (IOException _) {
      throw new InvalidMemberlistKeyException(
          PROPERTY, resource.getDescription() + " cannot be read" + whyUnreadable() + ".");
    } catch (JsonParseException _) {
      // The cause is left out, because its message quotes the keys.
      throw noKeys();
    }
    if (entries.isEmpty() || !entries.stream().allMatch(String.class::isInstance)) {
      throw noKeys();
    }
    return entries.stream().map(String.class::cast).toList();
  }

  private String whyUnreadable() {
    try {
      var file = resource.isFile() ? resource.getFile().toPath() : null;
      if (file == null || !Files.exists(file)) {
        return ": it does not exist";
      }
      return Files.isDirectory(file)
          ? ": it is a folder"
          : ": the user " + System.getProperty("user.name") + " may not read it";
    } catch (IOException _) {
      return "";
    }
  }

  private InvalidMemberlistKeyException noKeys() {
    return new InvalidMemberlistKeyException(
        PROPERTY, resource.getDescription() + " is not a JSON array of keys in base64.");
  }

  /**
   * Writes the keys. The file keeps its owner, permissions and ACL.
   *
   * @return false if the keys did not come from a file that can be written
   * @throws UncheckedIOException if writing failed; the file is left unchanged
   */
  private boolean write(Keyring keyring) {
    try {
      if (!resource.isFile()) {
        return false;
      }
      var file = resource.getFile().toPath().toAbsolutePath();
      if (!Files.isWritable(file)) {
        return false;
      }
      // The lock keeps this write from overwriting newer keys that a key rotation has just saved.
      synchronized (keyring) {
        WholeFile.writeSecret(file, json(keyring));
      }
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Writes the keys for a key rotation, which must not continue unless they are saved.
   *
   * @throws IOException if they were not written; the message names the file and the remedy
   */
  public void save(Keyring keyring) throws IOException {
    try {
      if (!write(keyring)) {
        throw new IOException(
            "%s is read-only or gone; point '%s' at a writable file"
                .formatted(resource.getDescription(), PROPERTY));
      }
    } catch (UncheckedIOException e) {
      throw new IOException(resource.getDescription() + " was not written: " + e.getMessage(), e);
    }
  }

  /** Has each later change of the keyring written to this file. */
  public void follow(Keyring keyring) {
    keyring.saveWith(this::update);
  }

  /** Writes the keys. A failure is only logged, because the running node already has the keys. */
  private void update(Keyring keyring) {
    try {
      if (!write(keyring)) {
        log.warn(
            "The keyring has changed, but {} cannot be written. Update it manually, or the next"
                + " start will use the old keys",
            resource.getDescription());
      }
    } catch (UncheckedIOException e) {
      log.error(
          "The new keys could not be written to {}, which still has the old ones",
          resource.getDescription(),
          e);
    }
  }

  private static String json(Keyring keyring) {
    var encoder = Base64.getEncoder();
    return keyring.keys().stream()
        .map(key -> "  \"" + encoder.encodeToString(key) + "\"")
        .collect(Collectors.joining(",\n", "[\n", "\n]\n"));
  }
}
