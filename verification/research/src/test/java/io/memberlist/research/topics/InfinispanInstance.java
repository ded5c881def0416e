package io.memberlist.research.topics;

import io.memberlist.research.topics.SharedCache.Instance;
import io.memberlist.research.topics.SharedCache.Prices;
import io.memberlist.research.topics.SharedCache.Sku;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.infinispan.AdvancedCache;
import org.infinispan.configuration.cache.CacheMode;
import org.infinispan.configuration.cache.ConfigurationBuilder;
import org.infinispan.configuration.global.GlobalConfigurationBuilder;
import org.infinispan.context.Flag;
import org.infinispan.manager.DefaultCacheManager;
import org.infinispan.protostream.FileDescriptorSource;
import org.infinispan.protostream.MessageMarshaller;
import org.infinispan.protostream.SerializationContext;
import org.infinispan.protostream.SerializationContextInitializer;
import org.infinispan.remoting.transport.jgroups.AbstractJGroupsChannelConfigurator;
import org.infinispan.remoting.transport.jgroups.JGroupsTransport;
import org.infinispan.spring.embedded.provider.SpringEmbeddedCacheManager;
import org.jgroups.JChannel;
import org.jgroups.conf.ProtocolConfiguration;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** The service on Infinispan's cache manager for Spring, with JGroups' stack for TCP. */
record InfinispanInstance(@Override Prices prices, AdvancedCache<Object, Object> local)
    implements Instance {

  @EnableCaching
  static class Caching {}

  static List<Instance> start(CacheMode mode) throws Exception {
    var instances = new ArrayList<InfinispanInstance>();
    for (int i = 0; i < SharedCache.INSTANCES; i++) {
      var global = GlobalConfigurationBuilder.defaultClusteredBuilder();
      var transport = new Properties();
      transport.put(JGroupsTransport.CHANNEL_CONFIGURATOR, new OnLoopback(Contender.jgroups(i)));
      global.transport().withProperties(transport);
      global.serialization().addContextInitializer(new Skus());
      var manager = new DefaultCacheManager(global.build());
      manager.defineConfiguration(
          SharedCache.NAME, new ConfigurationBuilder().clustering().cacheMode(mode).build());

      var context = new AnnotationConfigApplicationContext();
      context.registerBean(CacheManager.class, () -> new SpringEmbeddedCacheManager(manager));
      context.register(Caching.class, Prices.class);
      context.refresh();
      // A put that is not local would remove the entry from the others.
      var local =
          manager.getCache(SharedCache.NAME).getAdvancedCache().withFlags(Flag.CACHE_MODE_LOCAL);
      instances.add(new InfinispanInstance(context.getBean(Prices.class), local));
    }
    for (var each : instances) {
      var members = each.local.getRpcManager();
      Subscribers.await(() -> members.getMembers().size() == instances.size(), "the members");
      if (!members
          .getTransport()
          .getPhysicalAddresses()
          .toString()
          .contains(":" + (Contender.FIRST_PORT + instances.indexOf(each)))) {
        throw new IllegalStateException("Infinispan has not taken the stack on loopback");
      }
    }
    return List.copyOf(instances);
  }

  @Override
  public void load(Object key) {
    local.put(key, "9.99");
  }

  @Override
  public long entries() {
    return local.getDataContainer().sizeIncludingExpired();
  }

  /** Replaces Infinispan's own stack, which looks for members by multicast. */
  private static final class OnLoopback extends AbstractJGroupsChannelConfigurator {
    private final JChannel channel;

    OnLoopback(JChannel channel) {
      this.channel = channel;
    }

    @Override
    public JChannel createChannel(String name) {
      return channel;
    }

    @Override
    public String getName() {
      return "tcp";
    }

    @Override
    public String getProtocolStackString() {
      return channel.getProperties();
    }

    @Override
    public List<ProtocolConfiguration> getProtocolStack() {
      return List.of();
    }
  }

  /** Writes the record with ProtoStream, which is Infinispan's default. */
  private static final class Skus
      implements SerializationContextInitializer, MessageMarshaller<Sku> {

    @Override
    public void registerSchema(SerializationContext context) {
      context.registerProtoFiles(
          FileDescriptorSource.fromString(
              "sku.proto", "message Sku { required string shop = 1; required int64 id = 2; }"));
    }

    @Override
    public void registerMarshallers(SerializationContext context) {
      context.registerMarshaller(this);
    }

    @Override
    public Sku readFrom(ProtoStreamReader in) throws IOException {
      return new Sku(in.readString("shop"), in.readLong("id"));
    }

    @Override
    public void writeTo(ProtoStreamWriter out, Sku sku) throws IOException {
      out.writeString("shop", sku.shop());
      out.writeLong("id", sku.id());
    }

    @Override
    public Class<Sku> getJavaClass() {
      return Sku.class;
    }

    @Override
    public String getTypeName() {
      return "Sku";
    }
  }
}
