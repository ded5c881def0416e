package io.memberlist.spring.internal.boot3;

import com.fasterxml.jackson.databind.ObjectMapper;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Adds {@link Jackson2NodeModule} to every mapper bean. As a bean itself, the module would not
 * reach a mapper that the application has created.
 */
public final class Jackson2MapperPostProcessor implements BeanPostProcessor {

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof ObjectMapper mapper) {
      mapper.registerModule(new Jackson2NodeModule());
    }
    return bean;
  }
}
