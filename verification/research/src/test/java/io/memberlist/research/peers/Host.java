package io.memberlist.research.peers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToIntFunction;

/**
 * A process with members of one library. It reads one command a line and answers each with a
 * number; {@code peer host} does the same in Go.
 *
 * <pre>
 * start FROM TO     starts the members with these numbers, one by one; each joins member 0
 * await N           waits until each of its members lists N members
 * alive N           the same for the members that it does not report as suspected
 * fewest            the smallest number of members that one of its members lists
 * sent              bytes sent so far
 * flood SIZE COUNT  the first member sends random bytes to the second; answers how many arrived
 * stop              stops all members; answers the bytes of heap that this has freed
 * </pre>
 */
final class Host {

  /** What the commands need of a member. */
  interface Peer {
    int members();

    /** Only this library tells the application of a suspicion. */
    default int aliveMembers() {
      return members();
    }

    long bytesSent();

    void flood(Peer to, byte[] message, int count) throws Exception;

    void stop();
  }

  /** How many ports a cluster may use. JGroups also binds the one 100 above each member's. */
  static final int PORTS = 400;

  private static final int SPARE_MEMBER = 200;

  private final List<Peer> peers = new ArrayList<>();
  private final AtomicLong received = new AtomicLong();
  private final Library library;
  private final int firstPort;

  private Host(Library library, int firstPort) {
    this.library = library;
    this.firstPort = firstPort;
  }

  /** Takes the library and the port of member 0. */
  public static void main(String[] arguments) throws Exception {
    var host = new Host(Library.valueOf(arguments[0]), Integer.parseInt(arguments[1]));
    var commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    var answers = System.out;
    System.setOut(System.err);
    try {
      for (var line = commands.readLine(); line != null; line = commands.readLine()) {
        var words = (line + " 0 0").split(" ");
        answers.println(host.run(words[0], Integer.parseInt(words[1]), Integer.parseInt(words[2])));
      }
    } finally {
      answers.close();
    }
    System.exit(0);
  }

  private long run(String command, int first, int second) throws Exception {
    return switch (command) {
      case "start" -> start(first, second);
      case "await" -> await(first, Peer::members);
      case "alive" -> await(first, Peer::aliveMembers);
      case "fewest" -> peers.stream().mapToInt(Peer::members).min().orElse(0);
      case "sent" -> peers.stream().mapToLong(Peer::bytesSent).sum();
      case "flood" -> flood(first, second);
      case "stop" -> stop();
      default -> throw new IllegalArgumentException(command);
    };
  }

  private long start(int from, int to) throws Exception {
    for (int port = firstPort + from; port < firstPort + to; port++) {
      peers.add(peer(port, firstPort));
    }
    return peers.size();
  }

  private Peer peer(int port, int seedPort) throws Exception {
    return library == Library.JGROUPS
        ? JGroupsPeer.start(port, seedPort, received)
        : MemberlistPeer.start(port, seedPort, received);
  }

  private long await(int members, ToIntFunction<Peer> count) throws InterruptedException {
    for (var peer : peers) {
      while (count.applyAsInt(peer) != members) {
        Thread.sleep(2);
      }
    }
    return members;
  }

  private long flood(int size, int count) throws Exception {
    var message = new byte[size];
    new Random(1).nextBytes(message);
    received.set(0);
    peers.get(0).flood(peers.get(1), message, count);
    for (long before = -1; received.get() != before; Thread.sleep(2000)) {
      before = received.get();
    }
    return received.get();
  }

  private long stop() throws Exception {
    // the first stop and the first reading load classes, which would hide some of what is freed
    peer(firstPort + SPARE_MEMBER, firstPort + SPARE_MEMBER).stop();
    heap();
    long before = heap();
    while (!peers.isEmpty()) {
      peers.remove(peers.size() - 1).stop();
    }
    return before - heap();
  }

  /** Collects twice, because closed sockets are released by a cleaner in between. */
  private static long heap() throws InterruptedException {
    System.gc();
    Thread.sleep(500);
    System.gc();
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getCollectionUsage() != null)
        .mapToLong(pool -> pool.getCollectionUsage().getUsed())
        .sum();
  }
}
