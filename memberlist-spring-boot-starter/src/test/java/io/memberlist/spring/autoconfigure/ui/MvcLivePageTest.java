package io.memberlist.spring.autoconfigure.ui;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.http.HttpStatus;
import org.springframework.web.filter.UrlHandlerFilter;

class MvcLivePageTest extends LivePageContract {

  @SpringBootConfiguration
  @EnableAutoConfiguration
  static class Application {}

  @Override
  SpringApplicationBuilder application() {
    return new SpringApplicationBuilder(Application.class).web(WebApplicationType.SERVLET);
  }

  @Override
  Object slashRemover(boolean redirects) {
    var all = UrlHandlerFilter.trailingSlashHandler("/**");
    return (redirects ? all.redirect(HttpStatus.PERMANENT_REDIRECT) : all.wrapRequest()).build();
  }
}
