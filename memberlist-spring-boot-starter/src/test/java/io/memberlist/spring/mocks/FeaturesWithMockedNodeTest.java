package io.memberlist.spring.mocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.when;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.cluster.Ownership;
import io.memberlist.spring.test.AllFeatures;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.cloud.bus.BusBridge;
import org.springframework.cloud.bus.ServiceMatcher;
import org.springframework.cloud.bus.event.RefreshRemoteApplicationEvent;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

/** With a mock for the node, each feature starts and can be called, alone and with all others. */
@Tag("boot")
@SpringBootTest(classes = MockedNode.Application.class, properties = "spring.application.name=shop")
@DirtiesContext
class FeaturesWithMockedNodeTest {

  private static final String BUS = "spring.cloud.bus.enabled=true";
  private static final String CACHES = "memberlist.cache-eviction.enabled=true";
  private static final String PAGE = "memberlist.ui.enabled=true";
  private static final String ROTATION = "memberlist.encryption.rotation.enabled=true";
  private static final String SEEDS = "memberlist.join.jdbc.enabled=true";
  private static final String WEBSOCKET = "memberlist.websocket.enabled=true";

  @ExtendWith(OutputCaptureExtension.class)
  abstract static class Feature {
    @MockitoBean Memberlist node;
    @Autowired ApplicationContext context;

    void use() {}

    @Test
    void worksWithoutAWarning(CapturedOutput output) {
      when(node.numMembers()).thenReturn(7);

      use();

      assertThat(context.getBean(Memberlist.class).numMembers()).isEqualTo(7);
      assertThat(output.getAll().lines())
          .noneMatch(line -> line.matches(".*(WARN|ERROR).*\\[ *main] (io\\.memberlist|i\\.m).*"));
    }
  }

  @Nested
  @Import(AllFeatures.Caches.class)
  @TestPropertySource(properties = CACHES)
  class Caches extends Feature {
    @Override
    void use() {
      var prices = context.getBean(CacheManager.class).getCache("prices");
      prices.put("tea", 10);
      prices.evict("tea");
      assertThat(prices.get("tea")).isNull();
    }
  }

  @Nested
  @Import(AllFeatures.Broker.class)
  @TestPropertySource(properties = WEBSOCKET)
  class WebSocket extends Feature {
    @Override
    void use() {
      context.getBean(SimpMessagingTemplate.class).convertAndSend("/topic/news", "hello");
    }
  }

  @Nested
  @TestPropertySource(properties = BUS)
  class Bus extends Feature {
    @Override
    void use() {
      var self = context.getBean(ServiceMatcher.class).getBusId();
      context
          .getBean(BusBridge.class)
          .send(new RefreshRemoteApplicationEvent(this, self, () -> "**"));
    }
  }

  @Nested
  @TestPropertySource(properties = ROTATION)
  class Rotation extends Feature {}

  @Nested
  @TestPropertySource(properties = PAGE)
  class LivePage extends Feature {}

  @Nested
  @Import(AllFeatures.Database.class)
  @TestPropertySource(properties = SEEDS)
  class SeedsInDatabase extends Feature {}

  @Nested
  @Import(AllFeatures.Jobs.class)
  class Jobs extends Feature {}

  @Nested
  @Import(AllFeatures.Events.class)
  class Events extends Feature {}

  @Nested
  @Import(AllFeatures.Requests.class)
  class Requests extends Feature {}

  @Nested
  @Import(AllFeatures.Shards.class)
  class Shards extends Feature {}

  /** Ownership is lazy, so it is created here after the mock has begun to look like a node. */
  @Nested
  @TestPropertySource(properties = "shop.context=of-its-own")
  class StubbedConfig extends Feature {
    @Override
    void use() {
      when(node.config()).thenReturn(Config.lan().name("stubbed").build());

      assertThat(context.getBean(Ownership.class).isMine("tea")).isFalse();
    }
  }

  @Nested
  class CallsByName extends Feature {
    @Override
    void use() {
      assertThat(context.getBean(DiscoveryClient.class).getInstances("stock")).isEmpty();
    }
  }

  @Nested
  @Import(AllFeatures.Beans.class)
  @TestPropertySource(
      properties = {
        BUS,
        CACHES,
        PAGE,
        ROTATION,
        SEEDS,
        WEBSOCKET,
        "memberlist.secret-key=" + AllFeatures.KEY
      })
  class All extends Feature {}

  @Nested
  @TestPropertySource(properties = "memberlist.standalone=true")
  class AllStandalone extends All {}
}
