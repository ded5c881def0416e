package io.memberlist.application.shop;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Takes an instance out of rotation without stopping it. */
@RestController
class Drain {

  private final ApplicationContext context;

  Drain(ApplicationContext context) {
    this.context = context;
  }

  @PostMapping("/drain")
  void drain() {
    AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
  }
}
