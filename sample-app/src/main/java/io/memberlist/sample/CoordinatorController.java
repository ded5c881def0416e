package io.memberlist.sample;

import io.memberlist.spring.cluster.MemberlistCoordinator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows the coordinator: the instance chosen for work that only one instance should do. */
@RestController
class CoordinatorController {

  private final MemberlistCoordinator coordinator;

  CoordinatorController(MemberlistCoordinator coordinator) {
    this.coordinator = coordinator;
  }

  /** Returns the coordinator's name, if there is one, and whether it is this instance. */
  @GetMapping("/coordinator")
  Map<String, Object> coordinator() {
    var answer = new LinkedHashMap<String, Object>();
    coordinator.current().ifPresent(name -> answer.put("coordinator", name));
    answer.put("local", coordinator.isCoordinator());
    return answer;
  }
}
