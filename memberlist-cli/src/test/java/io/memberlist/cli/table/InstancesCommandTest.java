package io.memberlist.cli.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cli.Cli;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("sockets")
class InstancesCommandTest {

  private static final String VIEW =
      """
      {"application":"shop","local":"a",
       "problems":[{"code":"JOB_FAILED","instance":"b","text":"Job Billing.run failed on b"}],
       "instances":[
        {"name":"a","answer":"ANSWERED","version":"1.4.0","library":"1.0.0","problems":[],
         "events":{"waiting":2750,"oldestMillis":48000,"behind":true}},
        {"name":"b\\u001b","answer":"TOO_OLD"}],
       "jobs":[{"name":"Billing.run","schedule":"cron 0 0 2 * * *","instance":"a","lastRun":
        {"instance":"b","started":"2026-03-01T02:00:00.000Z","durationMillis":4200,
         "outcome":"FAILURE","exception":"java.sql.SQLException"}}],
       "caches":[{"name":"prices","clears":[
        {"instance":"a","time":"2026-03-01T03:00:00.000Z","cause":"sender_failed","reason":"c failed"}]}],
       "settings":[{"name":"shards of mail","values":[
        {"value":"8","instances":["a","c"]},{"instances":["d"]}]}],
       "advice":[{"id":"sockjs","text":"SockJS gets 404.","remedy":"Use sticky sessions."}]}
      """;

  @Test
  void theViewIsPrintedAsTables() throws IOException {
    try (var actuator = new StubActuator(VIEW)) {
      var result = Cli.run("instances", "--url", actuator.url());

      assertThat(actuator.paths()).containsExactly("/actuator/memberlist/instances");
      assertThat(result.out().lines().map(line -> line.replaceAll("(?<=\\S)  +", " | ")))
          .containsSubsequence(
              "1 problem:",
              "  - Job Billing.run failed on b",
              "a | behind | 1.4.0 | 1.0.0 | 2750 | 48.0s",
              "b\\u001b | has no overview | - | - | - | -",
              "Billing.run | cron 0 0 2 * * * | a | 2026-03-01T02:00:00.000Z | b | 4.2s | failure: java.sql.SQLException | - | -",
              "prices | 2026-03-01T03:00:00.000Z | a | sender_failed | c failed",
              "shards of mail | 8 | a, c",
              "shards of mail | - | d",
              "  - SockJS gets 404. Use sticky sessions.");
    }
  }

  @Test
  void failedInstancesAndWhatJobsDoNowArePrinted() throws IOException {
    var view =
        """
        {"problems":[{"code":"INSTANCE_FAILED","instance":"b","text":"b failed"},
          {"code":"JOB_LATE","instance":"a","text":"Job mail has not started"}],
         "instances":[{"name":"a","answer":"ANSWERED","problems":[]},{"name":"b","answer":"FAILED"},
          {"name":"d","answer":"ANSWERED","problems":[{"code":"INSTANCE_DOWN"}]}],
         "replaced":[{"name":"c","failed":"T0","replacedBy":"a"}],
         "jobs":[{"name":"night","runningSince":"T1","nextRun":"T5"},
          {"name":"mail","waitingSince":"T2","blockedBy":"night",
           "lastFailure":{"instance":"c","started":"T0","outcome":"LOST"}},
          {"name":"ftp","removed":true}],
         "advice":[],"adviceUnseen":"The advice cannot see local files."}
        """;
    try (var actuator = new StubActuator(view)) {
      var result = Cli.run("instances", "--url", actuator.url());

      assertThat(result.out().lines().map(line -> line.replaceAll("(?<=\\S)  +", " | ")))
          .containsSubsequence(
              "2 problems:",
              "a | has problems | - | - | - | -",
              "b | failed | - | - | - | -",
              "d | down | - | - | - | -",
              "c | T0 | a",
              "night | - | - | - | - | - | - | T5 | running since T1",
              "mail | - | - | - | - | - | - | - | due since T2, behind night",
              "ftp | - | - | - | - | - | - | - | removed",
              "mail | T0 | c | lost",
              "  - The advice cannot see local files.");
    }
  }

  /** With default typing in both its forms, with a wrapped root, in snake case, or malformed. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          instances           | {"local":"a","problems":["java.util.List",[{"text":"b failed"}]],"instances":["java.util.List",[]]}
          instances --json    | {"local":"a","problems":["java.util.List",[{"text":"b failed"}]],"instances":[]}
          instances           | ["java.util.Map",{"local":"a","problems":[],"instances":[]}]
          instances           | {"LinkedHashMap":{"local":"a","problems":[],"instances":[]}}
          instances           | {"local":"a","problems":{"text":"b failed"},"instances":[]}
          instances           | {"problems":[],"instances":[],"jobs":[{"lastRun":["java.util.Map",{}]}]}
          instances           | {"local":"a","instances":[{"name":"a"}]}
          instances --owner k | {"key":"k","owner":"a","shards":["java.util.List",[{"owner":"b"}]]}
          members             | {"members":[{"name":"a","address":"10.0.0.5:7946","delegate_protocol":{}}]}
          """)
  void anAnswerThatCannotBeReadIsRefused(String command, String answer) throws IOException {
    try (var actuator = new StubActuator(answer)) {
      var result = Cli.run((command + " --url " + actuator.url()).split(" ", -1));

      assertThat(result.exitCode()).isEqualTo(1);
      assertThat(result.out()).isEmpty();
      assertThat(result.err())
          .contains("not in the format of the memberlist endpoint", "JSON settings")
          .doesNotContain("sign in");
    }
  }

  @Test
  void aPageInPlaceOfTheAnswerSuggestsSigningIn() throws IOException {
    try (var actuator = new StubActuator("<!doctype html>")) {
      assertThat(Cli.run("instances", "--url", actuator.url()).err()).contains("sign in");
    }
  }

  @Test
  void aKeyIsLookedUp() throws IOException {
    var answer = "{\"key\":\"eu/t 17\",\"owner\":\"b\",\"shards\":[]}";
    try (var actuator = new StubActuator(answer)) {
      var result = Cli.run("instances", "--url", actuator.url(), "--owner", "eu/t 17", "--json");

      assertThat(actuator.paths()).containsExactly("/actuator/memberlist/owners/eu/t 17");
      assertThat(result.out().strip()).isEqualTo(answer);
    }
  }

  @Test
  void theAddressOfTheLivePageLeadsToTheEndpoint() throws IOException {
    try (var actuator = new StubActuator("404", VIEW)) {
      var result = Cli.run("instances", "--url", actuator.url() + "/memberlist/");

      assertThat(actuator.paths()).endsWith("/actuator/memberlist/instances");
      assertThat(result.out()).contains("1 problem:");
    }
  }

  @Test
  void aLivePageWithoutTheEndpointSaysHowToExposeIt() throws IOException {
    try (var actuator = new StubActuator("404", "404", "<!doctype html>", "404")) {
      assertThat(Cli.run("instances", "--url", actuator.url() + "/memberlist/").err())
          .contains("is the endpoint exposed");
    }
  }
}
