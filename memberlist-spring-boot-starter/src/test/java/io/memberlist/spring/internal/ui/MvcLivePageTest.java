package io.memberlist.spring.internal.ui;

import java.util.List;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.http.HttpStatus;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.web.filter.UrlHandlerFilter;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

class MvcLivePageTest extends LivePageContract {

  @SpringBootConfiguration
  @EnableAutoConfiguration
  static class Application {}

  @Override
  SpringApplicationBuilder application() {
    return new SpringApplicationBuilder(Application.class).web(WebApplicationType.SERVLET);
  }

  @Override
  Object onlyJson() {
    return new WebMvcConfigurer() {
      @Override
      @SuppressWarnings("removal") // Spring 6 has no other way
      public void extendMessageConverters(List<HttpMessageConverter<?>> converters) {
        converters.removeIf(each -> !each.getClass().getSimpleName().contains("Jackson"));
      }
    };
  }

  @Override
  Object slashRemover(boolean redirects) {
    var all = UrlHandlerFilter.trailingSlashHandler("/**");
    return (redirects ? all.redirect(HttpStatus.PERMANENT_REDIRECT) : all.wrapRequest()).build();
  }
}
