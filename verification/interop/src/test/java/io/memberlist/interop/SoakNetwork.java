package io.memberlist.interop;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Machines on one switch, which can lose packets and be cut in two. They are network namespaces of
 * Linux: nothing leaves them.
 */
final class SoakNetwork implements AutoCloseable {

  private static final AtomicInteger COUNT = new AtomicInteger();
  private static final String SUBNET = "10.9.0.";

  private final String prefix =
      "memberlist-%d-net%d-".formatted(ProcessHandle.current().pid(), COUNT.incrementAndGet());
  private final String hub = prefix + "hub";
  private final List<String> namespaces = new ArrayList<>();
  private final Path rules;
  private int lossPercent;
  private List<String> island = List.of();

  /** Skips the test where network namespaces are not allowed. */
  SoakNetwork() throws IOException {
    Externals.IP.require();
    Externals.NFT.require();
    rules = Files.createTempFile("memberlist-soak", ".nft");
    var result = ExternalProcess.run(List.of("ip", "netns", "add", hub));
    if (result.exitCode() != 0) {
      Externals.missing(
          "This test needs the right to create network namespaces: " + result.output());
    }
    namespaces.add(hub);
    run("ip -n " + hub + " link add br0 type bridge");
    run("ip -n " + hub + " link set br0 up");
  }

  /** Adds a machine and returns its address. */
  String add() {
    int number = namespaces.size();
    var machine = prefix + number;
    var address = SUBNET + number;
    run("ip netns add " + machine);
    namespaces.add(machine);
    run("ip -n %s link add eth0 type veth peer name p%d netns %s".formatted(machine, number, hub));
    run("ip -n %s link set p%d master br0 up".formatted(hub, number));
    run("ip -n " + machine + " addr add " + address + "/24 dev eth0");
    // Linux sends few ICMP errors a second, and a rejection without one looks like a drop
    run("ip netns exec " + machine + " sysctl -qw net.ipv4.icmp_ratelimit=0");
    run("ip -n " + machine + " link set lo up");
    run("ip -n " + machine + " link set eth0 up");
    return address;
  }

  /** What to put in front of a command to run it on the machine with that address. */
  List<String> on(String address) {
    return List.of("ip", "netns", "exec", namespace(address));
  }

  private String namespace(String address) {
    return prefix + address.substring(SUBNET.length());
  }

  /** From now on the switch loses that share of everything it forwards. */
  void lose(int percent) {
    lossPercent = percent;
    apply();
  }

  /** Lets nothing pass between these addresses and the others. */
  void cutOff(Collection<String> addresses) {
    island = List.copyOf(addresses);
    apply();
  }

  /** Ends the cut. */
  void connect() {
    cutOff(List.of());
  }

  private void apply() {
    var text = new StringBuilder("table bridge soak\ndelete table bridge soak\n");
    text.append("table bridge soak {\n  chain forward {\n");
    text.append("    type filter hook forward priority 0;\n");
    if (!island.isEmpty()) {
      var set = "{ " + String.join(", ", island) + " }";
      text.append("    ip saddr %s ip daddr != %s drop\n".formatted(set, set));
      text.append("    ip saddr != %s ip daddr %s drop\n".formatted(set, set));
    }
    if (lossPercent > 0) {
      text.append("    ether type ip numgen random mod 100 < %d drop\n".formatted(lossPercent));
    }
    load(hub, text.append("  }\n}\n"));
  }

  /** Replaces the rule for what comes in to the machine with that address; empty for none. */
  void filterInput(String address, String rule) {
    var chain = "chain input {\ntype filter hook input priority 0;\n" + rule + "\n}";
    load(namespace(address), "flush ruleset\ntable ip filter {\n" + chain + "\n}\n");
  }

  private void load(String namespace, CharSequence text) {
    try {
      Files.writeString(rules, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    run("ip netns exec " + namespace + " nft -f " + rules);
  }

  private static void run(String command) {
    var result = ExternalProcess.run(List.of(command.split(" ")));
    if (result.exitCode() != 0) {
      throw new AssertionError(command + ": " + result.output());
    }
  }

  @Override
  public void close() throws IOException {
    namespaces.forEach(each -> ExternalProcess.run(List.of("ip", "netns", "del", each)));
    Files.deleteIfExists(rules);
  }
}
