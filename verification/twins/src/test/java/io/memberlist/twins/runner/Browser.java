package io.memberlist.twins.runner;

import org.springframework.core.env.Environment;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

/** A user's HTTP client, which calls the web server of the instance that it belongs to. */
public final class Browser {

  private final Environment environment;

  Browser(Environment environment) {
    this.environment = environment;
  }

  /** Returns the status and the body, as a user whose password is "secret" gets them. */
  public String call(String user, String method, String path) {
    return RestClient.builder()
        .requestFactory(new SimpleClientHttpRequestFactory())
        .build()
        .method(HttpMethod.valueOf(method))
        .uri("http://127.0.0.1:" + environment.getRequiredProperty("local.server.port") + path)
        .headers(headers -> headers.setBasicAuth(user, "secret"))
        .exchange((_, response) -> {
          var status = response.getStatusCode();
          return status.isError()
              ? status.toString()
              : status + " " + response.bodyTo(String.class);
        });
  }
}
