package io.memberlist.libraries.byname;

import static io.memberlist.libraries.byname.Instances.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import jakarta.servlet.http.HttpSession;
import jakarta.servlet.http.HttpSessionEvent;
import jakarta.servlet.http.HttpSessionListener;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.session.MapSession;
import org.springframework.session.MapSessionRepository;
import org.springframework.session.config.annotation.web.http.EnableSpringHttpSession;
import org.springframework.session.events.SessionCreatedEvent;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** An application that uses Spring Session is not advised to use it. */
@Tag("boot")
@Tag("sockets")
class SpringSessionTest {

  private final HttpClient client = HttpClient.newHttpClient();

  @RestController
  @EnableSpringHttpSession
  static class Login {

    /** Announces new sessions, as the indexed repository for Redis does. */
    @Bean
    static MapSessionRepository sessions(ApplicationEventPublisher events) {
      return new MapSessionRepository(new ConcurrentHashMap<>()) {
        @Override
        public MapSession createSession() {
          var session = super.createSession();
          events.publishEvent(new SessionCreatedEvent(this, session));
          return session;
        }
      };
    }

    @GetMapping("/login")
    public String login(HttpSession session) {
      return session.getId();
    }
  }

  /** Hears of the same sessions as the starter's listener. */
  static class Listener implements HttpSessionListener {
    final List<String> sessions = new CopyOnWriteArrayList<>();

    @Override
    public void sessionCreated(HttpSessionEvent event) {
      sessions.add(event.getSession().getId());
    }
  }

  @Test
  void itsSessionsAreNotSaidToBeInMemory() throws Exception {
    try (var a =
            Instances.named("a")
                .sources(Login.class, Listener.class)
                .properties(
                    "spring.main.web-application-type=servlet",
                    "management.endpoints.web.exposure.include=memberlist")
                .run();
        var b = Instances.named("b").properties(Instances.joining(a)).run()) {
      await().until(() -> b.getBean(Memberlist.class).numMembers() == 2);
      // The advice ends with this note once the instances have met.
      await().until(() -> advice(a).contains("The advice cannot see"));

      var session = get(a, "/login");

      assertThat(a.getBean(Listener.class).sessions).containsExactly(session);
      assertThat(advice(a)).doesNotContain("memberlist.advice.sessions");
    }
  }

  private String advice(ApplicationContext instance) throws IOException, InterruptedException {
    return get(instance, "/actuator/memberlist/advice");
  }

  private String get(ApplicationContext instance, String path)
      throws IOException, InterruptedException {
    var port = instance.getEnvironment().getRequiredProperty("local.server.port");
    var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
    return client.send(request.build(), BodyHandlers.ofString()).body();
  }
}
