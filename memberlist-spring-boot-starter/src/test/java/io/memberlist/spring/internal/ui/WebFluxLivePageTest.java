package io.memberlist.spring.internal.ui;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.codec.ServerCodecConfigurer;
import org.springframework.web.filter.reactive.UrlHandlerFilter;
import org.springframework.web.reactive.config.WebFluxConfigurer;

/** On Tomcat, so that one web server serves all tests. */
class WebFluxLivePageTest extends LivePageContract {

  @SpringBootConfiguration
  @EnableAutoConfiguration
  static class Application {}

  @Override
  SpringApplicationBuilder application() {
    return new SpringApplicationBuilder(Application.class).web(WebApplicationType.REACTIVE);
  }

  @Override
  Object onlyJson() {
    return new WebFluxConfigurer() {
      @Override
      public void configureHttpMessageCodecs(ServerCodecConfigurer codecs) {
        codecs.getWriters().stream()
            .filter(each -> each.getWritableMediaTypes().contains(MediaType.APPLICATION_JSON))
            .forEach(codecs.customCodecs()::register);
        codecs.registerDefaults(false);
      }
    };
  }

  @Override
  Object slashRemover(boolean redirects) {
    var all = UrlHandlerFilter.trailingSlashHandler("/**");
    return (redirects ? all.redirect(HttpStatus.PERMANENT_REDIRECT) : all.mutateRequest()).build();
  }
}
