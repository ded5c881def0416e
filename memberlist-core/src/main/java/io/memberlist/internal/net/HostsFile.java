package io.memberlist.internal.net;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Reads the hosts file, whose entries take precedence over every name server. */
final class HostsFile {

  /** The system property with which a JVM resolves from one file and from nothing else. */
  static final String JDK_PROPERTY = "jdk.net.hosts.file";

  private HostsFile() {}

  static Path ofSystem() {
    var windows = System.getenv("SystemRoot");
    var usual = windows == null ? "/etc/hosts" : windows + "/System32/drivers/etc/hosts";
    return Path.of(System.getProperty(JDK_PROPERTY, usual));
  }

  /** Returns the addresses that the file lists for a name, or none if it cannot be read. */
  static List<InetAddress> addresses(Path file, String name) {
    var addresses = new ArrayList<InetAddress>();
    try (var reader = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)) {
      for (var line = reader.readLine(); line != null; line = reader.readLine()) {
        int comment = line.indexOf('#');
        var words = (comment < 0 ? line : line.substring(0, comment)).trim().split("\\s+", -1);
        if (Arrays.stream(words).skip(1).anyMatch(name::equalsIgnoreCase)) {
          var ip = IpAddress.parse(words[0]);
          if (ip != null) {
            addresses.add(IpAddress.inetAddress(ip));
          }
        }
      }
      return addresses;
    } catch (IOException _) {
      return List.of();
    }
  }
}
