package io.memberlist.research.topics;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.channel.Channel;
import io.memberlist.research.peers.Benchmarks;
import io.memberlist.research.peers.JGroupsStack;
import io.memberlist.research.topics.SpringCluster.PriceChanged;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import tools.jackson.databind.json.JsonMapper;

/** What is compared. Each is kept on loopback, and otherwise has its defaults unless noted. */
enum Contender {
  /** Typed Spring events, which the publisher's own listener gets too. */
  EVENTS {
    @Override
    Topic start(int members, Subscribers subscribers) {
      return SpringCluster.events(members, subscribers, false);
    }
  },

  /** The same with a list in each event. */
  NESTED_EVENTS {
    @Override
    Topic start(int members, Subscribers subscribers) {
      return SpringCluster.events(members, subscribers, true);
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

  /**
   * The work of {@link #EVENTS} on a topic: the other members read JSON and pass the event to a
   * Spring listener, and the publisher's own listener gets the object.
   */
  HAZELCAST_EVENTS {
    @Override
    Topic start(int members, Subscribers subscribers) {
      var instances = startHazelcast(members);
      for (var each : instances.subList(1, members)) {
        var context = SpringCluster.listenerAlone(subscribers, true);
        var reader = new JsonMapper().readerFor(PriceChanged.class);
        each.<byte[]>getTopic(NAME)
            .addMessageListener(
                m -> context.publishEvent(reader.<PriceChanged>readValue(m.getMessageObject())));
      }
      var own = SpringCluster.listenerAlone(subscribers, false);
      var writer = new JsonMapper().writerFor(PriceChanged.class);
      var topic = instances.get(0).<byte[]>getTopic(NAME);
      return SpringCluster.topic(event -> {
        topic.publish(writer.writeValueAsBytes(event));
        own.publishEvent(event);
      });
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
      // The default queue overflows, and repairing what it drops takes nearly all the time.
      System.setProperty("jgroups.bundler.capacity", "131072");
      var channels = new ArrayList<JChannel>();
      for (int i = 0; i < members; i++) {
        var channel = JGroupsStack.onLoopback(FIRST_PORT + i, FIRST_PORT);
        LongConsumer subscriber = i == 0 ? number -> {} : subscribers.add();
        channel.setReceiver(receiver(subscriber));
        channels.add(channel.connect(NAME));
      }
      channels.forEach(
          each -> Subscribers.await(() -> each.getView().size() == members, "the members"));
      var channel = channels.get(0);
      return number ->
          channel.send(
              new BytesMessage(null, Topic.message(number))
                  .setFlag(Message.TransientFlag.DONT_LOOPBACK));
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

  private static Receiver receiver(LongConsumer subscriber) {
    return new Receiver() {
      @Override
      public void receive(Message message) {
        subscriber.accept(ByteBuffer.wrap(message.getArray()).getLong(message.getOffset()));
      }
    };
  }
}
