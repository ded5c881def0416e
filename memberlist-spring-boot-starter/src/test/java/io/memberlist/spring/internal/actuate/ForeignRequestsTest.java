package io.memberlist.spring.internal.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.spring.test.TestApplication;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a web page of somebody else can make a browser send to the endpoint. */
@Tag("sockets")
class ForeignRequestsTest {

  private static final HttpClient CLIENT = HttpClient.newHttpClient();
  private static TestApplication application;

  @BeforeAll
  static void start() {
    application = TestApplication.start("management.endpoint.memberlist.access=unrestricted");
  }

  @AfterAll
  static void end() {
    application.close();
  }

  private static HttpResponse<String> send(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    var foreign = request.header("Origin", "https://elsewhere.example").build();
    return CLIENT.send(foreign, BodyHandlers.ofString());
  }

  private static HttpRequest.Builder leave() {
    var address = "http://127.0.0.1:" + application.port() + "/actuator/memberlist/leave";
    return HttpRequest.newBuilder(URI.create(address));
  }

  /** These are sent without asking the server first. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "text/plain",
        "application/x-www-form-urlencoded",
        "multipart/form-data; boundary=x"
      })
  void whatNeedsNoPermissionIsRefused(String type) throws Exception {
    var answer =
        send(leave().header("Content-Type", type).POST(BodyPublishers.ofString("--x--\r\n")));

    assertThat(answer.statusCode()).isEqualTo(415);
    assertThat(application.memberlist().status()).isEqualTo(Memberlist.Status.RUNNING);
  }

  @ParameterizedTest
  @ValueSource(strings = {"POST", "DELETE"})
  void whoeverAsksForPermissionDoesNotGetIt(String method) throws Exception {
    var question =
        leave()
            .method("OPTIONS", BodyPublishers.noBody())
            .header("Access-Control-Request-Method", method)
            .header("Access-Control-Request-Headers", "content-type");

    assertThat(send(question).headers().firstValue("Access-Control-Allow-Origin")).isEmpty();
  }

  @Test
  void theEndpointIsNotExposedUnlessSomebodySaysSo() {
    try (var usual = TestApplication.start("management.endpoints.web.exposure.include=")) {
      assertThat(usual.get("/actuator/health").status()).isEqualTo(200);
      assertThat(usual.get("/actuator/memberlist").status()).isEqualTo(404);
    }
  }
}
