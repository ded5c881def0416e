package io.memberlist.spring.mocks;

import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verifyNoInteractions;

import io.memberlist.spring.cluster.CoordinatorGrantedEvent;
import io.memberlist.spring.event.NodeJoinedEvent;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.context.event.EventListener;

/** A test that mocks the publisher for its own beans does not find the node's events in it. */
@SpringBootTest(
    classes = MockedPublisherTest.Application.class,
    properties = {
      "spring.application.name=shop",
      "memberlist.standalone=true",
      "memberlist.discovery.port=8080"
    })
class MockedPublisherTest {

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {
    final Set<Class<?>> heard = ConcurrentHashMap.newKeySet();

    @Bean
    @Primary
    ApplicationEventPublisher publisher() {
      return mock(ApplicationEventPublisher.class);
    }

    @EventListener({NodeJoinedEvent.class, CoordinatorGrantedEvent.class, HeartbeatEvent.class})
    void on(Object event) {
      heard.add(event instanceof HeartbeatEvent ? HeartbeatEvent.class : event.getClass());
    }
  }

  @Test
  void theEventsReachTheListenersAndNotTheMock(
      @Autowired Application application, @Autowired ApplicationEventPublisher publisher) {
    await().atMost(Duration.ofSeconds(30)).until(() -> application.heard.size() == 3);

    verifyNoInteractions(publisher);
  }
}
