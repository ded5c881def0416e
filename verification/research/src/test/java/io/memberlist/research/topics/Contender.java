package io.memberlist.research.topics;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.channel.Channel;
import io.memberlist.research.peers.Benchmarks;
import io.memberlist.research.peers.JGroupsStack;
import io.memberlist.research.topics.SpringCluster.PriceChanged;
import io.memberlist.research.topics.SpringCluster.Shape;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;

/** What is compared. Each is kept on loopback, and otherwise has its defaults unless noted. */
enum Contender {
  /** Typed Spring events, which the publisher's own listener gets too. */
  EVENTS {
    @Override
    Topic start(int members, Subscribers subscribers) {
      return SpringCluster.events(members, subscribers, Shape.RECORD);
    }
  },

  /** The same with a list in each event. */
  NESTED_EVENTS {
    @Override
    Topic start(int members, Subscribers subscribers) {
      return SpringCluster.events(members, subscribers, Shape.LIST);
    }
  },

  /** {@link #EVENTS} as beans, which the publisher reads back. */
  BEAN_EVENTS {
    @Override
    Topic start(int members, Subscribers subscribers) {
      return SpringCluster.events(members, subscribers, Shape.BEAN);
    }
  },

  /** Byte arrays on a topic, which the publisher's own listener gets too. */
  HAZELCAST {
    @Override
    Topic start(int members, Subscribers subscribers) {
      var instances = startHazelcast(members);
      for (var each : instances) {
        var subscriber = subscribers.add();
        each.<byte[]>getTopic(NAME)
            .addMessageListener(m -> subscriber.accept(Topic.number(m.getMessageObject())));
      }
      var topic = instances.get(0).<byte[]>getTopic(NAME);
      return number -> topic.publish(Topic.message(number));
    }
  },

  /** The work of {@link #EVENTS} on a topic. */
  HAZELCAST_EVENTS {
    @Override
    Topic start(int members, Subscribers subscribers) {
      var instances = startHazelcast(members);
      for (var each : instances.subList(1, members)) {
        var receiver = JsonEvents.receiver(subscribers);
        each.<byte[]>getTopic(NAME)
            .addMessageListener(m -> {
              var json = m.getMessageObject();
              receiver.receive(json, 0, json.length);
            });
      }
      return JsonEvents.topic(subscribers, instances.get(0).<byte[]>getTopic(NAME)::publish);
    }
  },

  /** Byte arrays on a channel, to the other members. */
  CHANNEL {
    @Override
    Topic start(int members, Subscribers subscribers) {
      var nodes = new ArrayList<Memberlist>();
      var channels = new ArrayList<Channel>();
      for (int i = 0; i < members; i++) {
        var config = Config.lan().withImprovements().name("n" + i);
        var node = Memberlist.create(config.bindAddr(LOOPBACK).bindPort(FIRST_PORT + i).build());
        LongConsumer subscriber = i == 0 ? number -> {} : subscribers.add();
        channels.add(node.channel(NAME, (sender, bytes) -> subscriber.accept(Topic.number(bytes))));
        node.join(List.of(SEED));
        nodes.add(node);
      }
      nodes.forEach(node -> Subscribers.await(() -> node.numMembers() == members, "the members"));
      var channel = channels.get(0);
      return number -> channel.send(Topic.message(number));
    }
  },

  /** Byte arrays on the stack for TCP that JGroups ships, to the other members. */
  JGROUPS {
    @Override
    Topic start(int members, Subscribers subscribers) throws Exception {
      var sender =
          startJGroups(
              members,
              () -> {
                var subscriber = subscribers.add();
                return (bytes, offset, _) ->
                    subscriber.accept(ByteBuffer.wrap(bytes).getLong(offset));
              });
      return number -> sender.send(Topic.message(number));
    }
  },

  /** The work of {@link #EVENTS} on that stack. */
  JGROUPS_EVENTS {
    @Override
    Topic start(int members, Subscribers subscribers) throws Exception {
      var sender = startJGroups(members, () -> JsonEvents.receiver(subscribers));
      return JsonEvents.topic(subscribers, sender);
    }
  },

  /** Only Jackson's part of an event, on one thread: a write, and a read for each other member. */
  JACKSON_ALONE {
    @Override
    Topic start(int members, Subscribers subscribers) {
      var writer = JsonEvents.writer();
      var reader = JsonEvents.reader();
      var others = Stream.generate(subscribers::add).limit(members - 1).toList();
      return SpringCluster.topic(event -> {
        var json = writer.writeValueAsBytes(event);
        others.forEach(each -> each.accept(reader.<PriceChanged>readValue(json).number()));
      });
    }
  },

  /** Only Spring's part of an event, on one thread: a call of each member's listener. */
  LISTENERS_ALONE {
    @Override
    Topic start(int members, Subscribers subscribers) {
      var contexts =
          Stream.generate(() -> SpringCluster.listenerAlone(subscribers, false))
              .limit(members)
              .toList();
      return SpringCluster.topic(event -> contexts.forEach(each -> each.publishEvent(event)));
    }
  };

  static final String LOOPBACK = "127.0.0.1";
  static final int FIRST_PORT = Benchmarks.FIRST_PORT;
  static final String SEED = LOOPBACK + ":" + FIRST_PORT;

  private static final String NAME = "benchmark";

  /** Starts a cluster, which runs until the process exits. */
  abstract Topic start(int members, Subscribers subscribers) throws Exception;

  private static List<HazelcastInstance> startHazelcast(int members) {
    var instances = new ArrayList<HazelcastInstance>();
    for (int i = 0; i < members; i++) {
      instances.add(Hazelcast.newHazelcastInstance(hazelcast(FIRST_PORT + i)));
    }
    for (var each : instances) {
      Subscribers.await(() -> each.getCluster().getMembers().size() == members, "the members");
    }
    return instances;
  }

  private static com.hazelcast.config.Config hazelcast(int port) {
    var config =
        new com.hazelcast.config.Config()
            .setProperty("hazelcast.phone.home.enabled", "false")
            .setProperty("hazelcast.socket.bind.any", "false")
            .setProperty("hazelcast.local.localAddress", LOOPBACK)
            .setProperty("hazelcast.wait.seconds.before.join", "0")
            .setProperty("hazelcast.logging.type", "none");
    var network = config.getNetworkConfig().setPort(port).setPortAutoIncrement(false);
    network.getInterfaces().setEnabled(true).addInterface(LOOPBACK);
    network.getJoin().getAutoDetectionConfig().setEnabled(false);
    network.getJoin().getMulticastConfig().setEnabled(false);
    network.getJoin().getTcpIpConfig().setEnabled(true).addMember(SEED);
    return config;
  }

  static JChannel jgroups(int member) throws Exception {
    // The default queue overflows, and repairing what it drops takes nearly all the time.
    System.setProperty("jgroups.bundler.capacity", "131072");
    return JGroupsStack.onLoopback(FIRST_PORT + member, FIRST_PORT);
  }

  /** Returns what sends from the first member to the others, each of which gets a receiver. */
  private static Topic.Sender startJGroups(int members, Supplier<Topic.Receiver> receivers)
      throws Exception {
    var channels = new ArrayList<JChannel>();
    for (int i = 0; i < members; i++) {
      var channel = jgroups(i);
      if (i > 0) {
        channel.setReceiver(receiver(receivers.get()));
      }
      channels.add(channel.connect(NAME));
    }
    channels.forEach(
        each -> Subscribers.await(() -> each.getView().size() == members, "the members"));
    var channel = channels.get(0);
    return bytes ->
        channel.send(new BytesMessage(null, bytes).setFlag(Message.TransientFlag.DONT_LOOPBACK));
  }

  private static Receiver receiver(Topic.Receiver receiver) {
    return new Receiver() {
      @Override
      public void receive(Message message) {
        receiver.receive(message.getArray(), message.getOffset(), message.getLength());
      }
    };
  }
}
