package io.memberlist.spring.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.test.TestApplication;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

/**
 * Spring Cloud Stream binds an application's function by itself only if no other bean has a type of
 * {@code java.util.function}.
 */
@Tag("sockets")
class FunctionBeansTest {

  @Test
  void withAllFeaturesOnNoBeanOfTheStarterIsAFunction(@TempDir Path folder) throws Exception {
    var keys = Files.writeString(folder.resolve("keys.json"), "[\"MDEyMzQ1Njc4OWFiY2RlZg==\"]");
    try (var application =
        TestApplication.start(
            List.of(Features.class),
            "spring.application.name=shop",
            "spring.cloud.bus.enabled=true",
            "management.endpoints.jmx.exposure.include=memberlist",
            "management.info.memberlist.enabled=true",
            "memberlist.cache-eviction.enabled=true",
            "memberlist.encryption.keyring-file=" + keys,
            "memberlist.encryption.rotation.enabled=true",
            "memberlist.join.jdbc.enabled=true",
            "memberlist.rejoin.peers-file=" + folder.resolve("peers"),
            "memberlist.ui.enabled=true",
            "memberlist.websocket.enabled=true")) {
      var beans = application.context().getBeansOfType(Object.class);

      assertThat(beans)
          .containsKeys(
              "memberlistSeedsOfStarter", "memberlistObservationOfStarter", "memberlistUiHub");
      assertThat(beans.keySet())
          .filteredOn(
              name -> isOurs(name, beans.get(name)) && isFunction(beans.get(name).getClass()))
          .isEmpty();
    }
  }

  private static boolean isOurs(String name, Object bean) {
    return name.startsWith("memberlist") || bean.getClass().getName().startsWith("io.memberlist.");
  }

  private static boolean isFunction(Class<?> type) {
    return type.getPackageName().equals(Function.class.getPackageName())
        || (type.getSuperclass() != null && isFunction(type.getSuperclass()))
        || List.of(type.getInterfaces()).stream().anyMatch(FunctionBeansTest::isFunction);
  }

  @Configuration(proxyBeanMethods = false)
  @EnableCaching
  @EnableScheduling
  @EnableWebSocketMessageBroker
  static class Features implements WebSocketMessageBrokerConfigurer {

    @Bean
    static CacheManager cacheManager() {
      return new ConcurrentMapCacheManager();
    }

    @Bean
    static DataSource dataSource() {
      var source = new JdbcDataSource();
      source.setURL("jdbc:h2:mem:functions;DB_CLOSE_DELAY=-1");
      return source;
    }

    @Override
    public void registerStompEndpoints(StompEndpointRegistry registry) {
      registry.addEndpoint("/stomp");
    }
  }
}
