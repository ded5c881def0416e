package io.memberlist.spring.internal.jobs;

import static io.memberlist.spring.internal.events.EventMember.note;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Tags;
import io.memberlist.simulator.SimCluster;
import io.memberlist.spring.internal.events.EventMember;
import io.memberlist.spring.internal.instances.ServiceTags;
import io.memberlist.spring.test.Peers;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An instance whose default name is taken gets another when it joins. */
class RenamedInstanceTest {

  @Test
  void itDoesNotTakeItsNamesakeForItself() {
    var applications = List.of("orders", "billing");
    var cluster =
        SimCluster.of(1)
            .nodes(2)
            .config((number, config) -> {
              var meta = Tags.encode(Map.of(ServiceTags.APP, applications.get(number)));
              return config.nameUnlessTaken("host").delegate(Peers.metadata(meta));
            })
            .off();
    var members =
        cluster.nodes().stream()
            .map(each -> new EventMember(each.memberlist(each.config())))
            .toList();
    members.forEach(each -> each.node.start());
    var orders = members.get(0);
    var billing = members.get(1);
    billing.events.to("orders").publish(note(1));
    billing.node.join(List.of(orders.node.localNode().addressText()));
    cluster.run(ofSeconds(1));

    billing.events.to("orders").publish(note(2));
    billing.events.to(orders.node.localNode()).publish(note(3));
    orders.events.to("billing").publish(note(4));
    cluster.run(ofSeconds(1));

    assertThat(billing.node.localNode().name()).startsWith("host-");
    assertThat(orders.heard()).endsWith(2, 3);
    assertThat(billing.heard()).containsExactly(4);
  }
}
