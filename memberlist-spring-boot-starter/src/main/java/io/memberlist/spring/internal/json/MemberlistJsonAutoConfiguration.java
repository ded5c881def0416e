package io.memberlist.spring.internal.json;

import io.memberlist.spring.internal.boot3.Jackson2Converters;
import io.memberlist.spring.internal.boot3.Jackson2MapperPostProcessor;
import io.memberlist.spring.internal.config.conditions.ConditionalOnSwitch;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/**
 * Auto-configuration that lets the application's Jackson 2 and Jackson 3 mappers write and read a
 * {@link io.memberlist.Node}. It needs no running node, so it also works in controller tests.
 */
@AutoConfiguration
@ConditionalOnSwitch(value = "memberlist.enabled", byDefault = true)
public final class MemberlistJsonAutoConfiguration {

  private static final String JACKSON_2 = "com.fasterxml.jackson.databind.ObjectMapper";

  MemberlistJsonAutoConfiguration() {}

  @Bean
  @ConditionalOnClass(name = "tools.jackson.databind.json.JsonMapper")
  static BeanPostProcessor memberlistJackson3Mappers() {
    return new MapperPostProcessor();
  }

  @Bean
  @ConditionalOnClass(name = JACKSON_2)
  static BeanPostProcessor memberlistJackson2Mappers() {
    return new Jackson2MapperPostProcessor();
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(
      name = {
        JACKSON_2,
        "org.springframework.web.servlet.config.annotation.WebMvcConfigurer",
        "org.springframework.boot.BootstrapRegistry" // Only Spring Boot 3 has this class name.
      })
  @Import(Jackson2Converters.class)
  static class Boot3Mvc {}
}
