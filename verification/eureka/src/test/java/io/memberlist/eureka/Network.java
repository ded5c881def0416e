package io.memberlist.eureka;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.springframework.util.FileSystemUtils;

/** Hosts on one switch. All are network namespaces of Linux, so nothing leaves them. */
final class Network implements AutoCloseable {

  private final String namespace;
  private final Path folder;
  private final List<Host> hosts = new ArrayList<>();

  /** Keeps the hosts' files and logs in {@code target/NAME}. */
  Network(String name) throws IOException {
    assumeTrue(
        "required".equals(System.getProperty("externals"))
            || ("root".equals(System.getProperty("user.name"))
                && Files.exists(Path.of("/usr/sbin/nft"))),
        "Network namespaces need root and, on Debian: apt-get install iproute2 nftables curl");
    namespace = "memberlist-" + ProcessHandle.current().pid() + "-" + name;
    folder = Path.of("target", name).toAbsolutePath();
    FileSystemUtils.deleteRecursively(folder);
    Files.createDirectories(folder);
    Files.writeString(hostsFile(), "127.0.0.1 localhost " + run("uname", "-n") + "\n");
    run("ip", "netns", "add", namespace);
    Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    ip(namespace, "link add switch up type bridge");
  }

  /** Returns the file by which the programs resolve names, instead of a name server. */
  Path hostsFile() {
    return folder.resolve("hosts");
  }

  synchronized Host add(String name) throws IOException {
    int number = hosts.size() + 1;
    var own = namespace + "-" + name;
    var address = "10.77.0." + number;
    run("ip", "netns", "add", own);
    var host = new Host(name, address, own, Files.createDirectory(folder.resolve(name)), this);
    hosts.add(host);
    ip(namespace, "link add port" + number + " type veth peer name eth0 netns " + own);
    ip(namespace, "link set port" + number + " master switch up");
    ip(own, "address add " + address + "/24 dev eth0");
    ip(own, "link set eth0 up");
    ip(own, "link set lo up");
    Files.writeString(hostsFile(), address + " " + name + "\n", APPEND);
    return host;
  }

  private static void ip(String namespace, String change) {
    run(("ip -n " + namespace + " " + change).split(" "));
  }

  /** Runs a program that must succeed, and returns its output. */
  static String run(String... command) {
    try {
      var process = new ProcessBuilder(command).redirectErrorStream(true).start();
      var output = String.join("\n", process.inputReader().lines().toList());
      assertThat(process.onExit().join().exitValue())
          .as("%s: %s", List.of(command), output)
          .isZero();
      return output;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public synchronized void close() {
    if (Files.exists(Path.of("/run/netns", namespace))) {
      hosts.forEach(Host::kill);
      hosts.forEach(host -> run("ip", "netns", "delete", host.namespace()));
      run("ip", "netns", "delete", namespace);
    }
  }
}
