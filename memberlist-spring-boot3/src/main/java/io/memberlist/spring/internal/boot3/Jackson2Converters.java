package io.memberlist.spring.internal.boot3;

import java.util.List;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.converter.json.AbstractJackson2HttpMessageConverter;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Adds {@link Jackson2NodeModule} to converters whose mapper is no bean, such as those of {@code
 * EnableWebMvc}. Unlike Spring 7, Spring 6 does not let such a mapper look for modules.
 */
public final class Jackson2Converters implements WebMvcConfigurer {

  @Override
  public void extendMessageConverters(List<HttpMessageConverter<?>> converters) {
    for (var converter : converters) {
      if (converter instanceof AbstractJackson2HttpMessageConverter jackson) {
        jackson.getObjectMapper().registerModule(new Jackson2NodeModule());
      }
    }
  }
}
