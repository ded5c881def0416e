package io.memberlist.application.shop;

import io.memberlist.spring.request.ClusterRequest;
import io.memberlist.spring.request.ClusterRequestHandler;
import io.memberlist.spring.request.ClusterRequests;
import io.memberlist.spring.request.Question;
import java.time.Duration;
import java.util.stream.Collectors;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Sends a request to all instances. Each records that it was asked, and answers with its name. */
@RestController
class Surveys {

  @ClusterRequest("survey")
  record Survey(long id) implements Question<Reply> {}

  record Reply(String instance) {}

  private final ClusterRequests requests;
  private final JdbcClient database;
  private final String instance;

  Surveys(
      ClusterRequests requests, JdbcClient database, @Value("${memberlist.name}") String instance) {
    this.requests = requests.withTimeout(Duration.ofMinutes(1));
    this.database = database;
    this.instance = instance;
  }

  /** Returns the names in the replies, separated by spaces. */
  @PostMapping("/surveys/{id}")
  public String ask(@PathVariable long id) {
    var replies = requests.askAll(new Survey(id)).join().values().values();
    return replies.stream().map(Reply::instance).collect(Collectors.joining(" "));
  }

  @ClusterRequestHandler
  public Reply reply(Survey survey) {
    database.sql("insert into reply values (?, ?)").params(survey.id(), instance).update();
    return new Reply(instance);
  }
}
