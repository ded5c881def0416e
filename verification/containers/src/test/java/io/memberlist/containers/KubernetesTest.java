package io.memberlist.containers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The manifests of "Go to production" on a real node. */
class KubernetesTest {

  private static final String PAGE = "production.md";
  private static final String AWAIT_ROLLOUT = "kubectl rollout status deployment/orders";

  @Test
  void thePodsRunEachJobOnceThroughAStartARolloutAKillAndARecreate() throws IOException {
    try (var host = new Host("kubernetes")) {
      var pods =
          new Replicas(
              host, "kubectl get pods -o jsonpath='{.items[*].status.podIP}'", "pods/*/*/*.log");

      apply(host);
      pods.awaitCluster(3);
      pods.assertNoDueTimeRanTwice();
      assertThat(pods.dailyRuns()).isOne();

      long first = Replicas.dueTime();
      host.run("kubectl rollout restart deployment/orders; " + AWAIT_ROLLOUT);
      pods.awaitCluster(3);
      pods.assertEachDueTimeRanOnceSince(first);

      kill(host, pods.coordinator());
      pods.awaitCluster(3);
      pods.assertEachDueTimeRanOnceSince(first);

      long before = pods.dailyRuns();
      recreateWhileTheNameServerHasTheOldAddresses(host);
      pods.awaitCluster(3);
      pods.assertNoDueTimeRanTwice();
      assertThat(pods.dailyRuns()).isEqualTo(before + 1);
    }
  }

  /** The only change is that the image is not pulled. */
  private static void apply(Host host) throws IOException {
    host.write("service.yaml", Manual.example(PAGE, "kind: Service"));
    host.write(
        "deployment.yaml",
        Manual.example(PAGE, "kind: Deployment")
            .replaceFirst("( +)image: .*\n", "$0$1imagePullPolicy: Never\n"));
    host.run(Manual.example(PAGE, "kubectl create secret"));
    host.run("kubectl apply -f service.yaml -f deployment.yaml; " + AWAIT_ROLLOUT);
  }

  private static void kill(Host host, String pod) {
    var status = "kubectl get pod " + pod + " -o jsonpath={.status.containerStatuses[0].%s}";
    var container = host.run(status.formatted("containerID")).replace("containerd://", "");
    host.run("ctr -n k8s.io tasks kill --signal KILL " + container);
    Host.await("the restart").until(() -> !host.run(status.formatted("restartCount")).equals("0"));
  }

  /** A reload empties the cache, so the next answer stays there for the full 30 seconds. */
  private static void recreateWhileTheNameServerHasTheOldAddresses(Host host) {
    host.run(
        """
        kubectl patch deployment orders -p '{"spec": {"strategy": {"type": "Recreate", "rollingUpdate": null}}}'
        kubectl rollout restart deployment/orders
        kill -USR1 "$(cat coredns.pid)"
        """);
    Host.await("the reload")
        .until(
            () -> Host.read(host.folder().resolve("coredns.log")).contains("Reloading complete"));
    host.attempt("getent ahostsv4 orders-members.default.svc.cluster.local");
    host.run(AWAIT_ROLLOUT);
  }
}
