package io.memberlist.research.topics;

import static io.memberlist.research.topics.Contender.FIRST_PORT;
import static io.memberlist.research.topics.Contender.LOOPBACK;
import static io.memberlist.research.topics.Contender.SEED;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.cluster.request.Codec;
import io.memberlist.cluster.request.RequestType;
import io.memberlist.cluster.request.Requests;
import io.memberlist.research.peers.JGroupsStack;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import org.jgroups.JChannel;
import org.jgroups.blocks.MethodCall;
import org.jgroups.blocks.RequestOptions;
import org.jgroups.blocks.RpcDispatcher;

/**
 * A process in which one member asks all, itself included, and each returns the request's 100
 * bytes. The arguments are "requests" or "jgroups", the number of members, and the seconds of a
 * round.
 */
final class RequestTrial {

  private static final int WARM_UP_ROUNDS = 10;
  private static final int ROUNDS = 3;
  private static final byte[] REQUEST = new byte[100];

  private RequestTrial() {}

  /** What JGroups calls by reflection. */
  public static final class Echo {
    public byte[] echo(byte[] request) {
      return request;
    }
  }

  public static void main(String[] args) {
    TrialProcess.run(
        () -> {
          int members = Integer.parseInt(args[1]);
          long roundNanos = (long) (Double.parseDouble(args[2]) * 1e9);
          var askAll = args[0].equals("jgroups") ? jgroups(members) : requests(members);
          medianMillis(askAll, members, WARM_UP_ROUNDS * roundNanos);
          TrialProcess.result("ask", medianMillis(askAll, members, ROUNDS * roundNanos));
        });
  }

  private static double medianMillis(Callable<Collection<byte[]>> askAll, int members, long nanos)
      throws Exception {
    var millis = new ArrayList<Double>();
    for (long begin = System.nanoTime(); System.nanoTime() - begin < nanos; ) {
      long start = System.nanoTime();
      var values = askAll.call();
      millis.add((System.nanoTime() - start) / 1e6);
      if (values.size() != members) {
        throw new IllegalStateException(values.size() + " of " + members + " have answered");
      }
    }
    return TopicTrial.median(millis.stream().mapToDouble(Double::doubleValue).toArray());
  }

  private static Callable<Collection<byte[]>> requests(int members) {
    var echo = new RequestType<>("echo", Codec.BYTES, Codec.BYTES);
    var nodes = new ArrayList<Memberlist>();
    var all = new ArrayList<Requests>();
    for (int i = 0; i < members; i++) {
      var config = Config.lan().withImprovements().name("n" + i);
      var node = Memberlist.create(config.bindAddr(LOOPBACK).bindPort(FIRST_PORT + i).build());
      all.add(Requests.open(node));
      all.get(i).handle(echo, (asker, request) -> request);
      node.join(List.of(SEED));
      nodes.add(node);
    }
    nodes.forEach(node -> Subscribers.await(() -> node.numMembers() == members, "the members"));
    return () -> all.get(0).ask(member -> true, echo, REQUEST).get().values().values();
  }

  private static Callable<Collection<byte[]>> jgroups(int members) throws Exception {
    var echo = Echo.class.getMethod("echo", byte[].class);
    var channels = new ArrayList<JChannel>();
    var all = new ArrayList<RpcDispatcher>();
    for (int i = 0; i < members; i++) {
      var channel = JGroupsStack.onLoopback(FIRST_PORT + i, FIRST_PORT);
      // A number for the method is JGroups' fastest way to name it.
      all.add(new RpcDispatcher(channel, new Echo()).setMethodLookup(id -> echo));
      channels.add(channel.connect("benchmark"));
    }
    channels.forEach(
        each -> Subscribers.await(() -> each.getView().size() == members, "the members"));
    var options = RequestOptions.SYNC().timeout(5000);
    return () ->
        all.get(0)
            .<byte[]>callRemoteMethods(null, new MethodCall((short) 1, (Object) REQUEST), options)
            .getResults();
  }
}
