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
import java.util.stream.DoubleStream;
import org.jgroups.JChannel;
import org.jgroups.blocks.MethodCall;
import org.jgroups.blocks.RequestOptions;
import org.jgroups.blocks.RpcDispatcher;

/**
 * A process in which one member asks all, itself included, and each returns the request's 100
 * bytes. The arguments are CHANNEL for this library or JGROUPS, the number of members, the seconds
 * of a round, and the rounds of the warm-up.
 */
final class RequestTrial {

  private static final int ROUNDS = 3;
  private static final byte[] REQUEST = new byte[100];

  private final Callable<Collection<byte[]>> askAll;
  private final int members;
  private final long roundNanos;

  private RequestTrial(Callable<Collection<byte[]>> askAll, int members, long roundNanos) {
    this.askAll = askAll;
    this.members = members;
    this.roundNanos = roundNanos;
  }

  /** What JGroups calls by reflection. */
  public static final class Echo {
    public byte[] echo(byte[] request) {
      return request;
    }
  }

  public static void main(String[] args) {
    TrialProcess.run(() -> {
      int members = Integer.parseInt(args[1]);
      long roundNanos = (long) (Double.parseDouble(args[2]) * 1e9);
      var contender = Contender.valueOf(args[0]);
      var askAll = contender == Contender.JGROUPS ? jgroups(members) : requests(members);
      var trial = new RequestTrial(askAll, members, roundNanos);
      trial.ask("warm-up", Integer.parseInt(args[3]));
      TrialProcess.result("ask", new Samples(trial.ask("measured", ROUNDS)).median());
    });
  }

  /** Makes one request after another, and returns the milliseconds that each took. */
  private DoubleStream ask(String phase, int rounds) throws Exception {
    var millis = DoubleStream.builder();
    for (int round = 1; round <= rounds; round++) {
      long start = System.nanoTime();
      int requests = 0;
      while (System.nanoTime() - start < roundNanos) {
        millis.add(askOnce() / 1e6);
        requests++;
      }
      TrialProcess.logRound(phase, round, requests * 1e9 / (System.nanoTime() - start));
    }
    return millis.build();
  }

  private long askOnce() throws Exception {
    long start = System.nanoTime();
    var values = askAll.call();
    long nanos = System.nanoTime() - start;
    if (values.size() != members) {
      throw new IllegalStateException(values.size() + " of " + members + " have answered");
    }
    return nanos;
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
