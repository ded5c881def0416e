package io.memberlist.spring.internal.aot;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.memberlist.spring.test.AllFeatures;
import io.memberlist.spring.test.AotBuild;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.web.server.servlet.context.AnnotationConfigServletWebServerApplicationContext;
import org.springframework.context.annotation.Configuration;

/** Code that is generated ahead of time also names the starter's classes from other packages. */
@Tag("long")
class GeneratedCodeTest {

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {}

  @Test
  void theCodeOfAllFeaturesCompiles(@TempDir Path folder) {
    var properties = new ArrayList<>(AllFeatures.PROPERTIES);
    properties.add("spring.cloud.refresh.enabled=false");
    properties.add("spring.cloud.loadbalancer.eager-load.clients=shop");
    properties.add("management.endpoints.web.exposure.include=memberlist");
    var context = new AnnotationConfigServletWebServerApplicationContext();

    var build =
        AotBuild.of(folder, context, properties, AllFeatures.Beans.class, Application.class);

    assertThatCode(build::compile).doesNotThrowAnyException();
  }
}
