package io.memberlist.manual;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.util.Map;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.client.ClientHttpRequest;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.mock.http.client.MockClientHttpRequest;
import org.springframework.mock.http.client.MockClientHttpResponse;
import org.springframework.web.client.RestClient;

/** The plain client and the two load-balanced clients of {@link ExistingApplication}. */
class ExistingClients {

  private final Map<String, RestClient> byHost;

  ExistingClients(
      RestClient.Builder plain,
      @LoadBalanced RestClient.Builder stock,
      @LoadBalanced RestClient.Builder billing) {
    byHost =
        Map.of(
            "mail.invalid", client(plain, "for-mail"),
            "stock", client(stock, "for-stock"),
            "billing", client(billing, "for-billing"));
  }

  /** Posts an order, and returns the host that it reaches, its tokens and its body. */
  String post(String host) {
    var request = byHost.get(host).post().uri("http://" + host);
    return request.body(new ExistingApplication.Order(7)).retrieve().body(String.class);
  }

  private static RestClient client(RestClient.Builder builder, String token) {
    return builder
        .defaultHeaders(headers -> headers.add("Authorization", token))
        .requestFactory(ExistingClients::echo)
        .build();
  }

  /** Answers without a network, so that no timeout of an example can expire on a busy machine. */
  private static ClientHttpRequest echo(URI uri, HttpMethod method) {
    return new MockClientHttpRequest(method, uri) {
      @Override
      protected ClientHttpResponse executeInternal() {
        var text =
            uri.getHost() + " " + getHeaders().get("Authorization") + " " + getBodyAsString();
        return new MockClientHttpResponse(text.getBytes(UTF_8), HttpStatus.OK);
      }
    };
  }

  /** The builder of the load-balanced clients, unless they get that of an example. */
  static class OwnBuilder {
    @Bean(defaultCandidate = false)
    @Scope("prototype")
    @LoadBalanced
    RestClient.Builder ownBuilder(RestClientBuilderConfigurer boot) {
      return boot.configure(RestClient.builder());
    }
  }
}
