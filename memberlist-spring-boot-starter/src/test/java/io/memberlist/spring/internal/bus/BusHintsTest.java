package io.memberlist.spring.internal.bus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.cloud.bus.event.EnvironmentChangeRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RefreshRemoteApplicationEvent;
import org.springframework.cloud.bus.event.UnknownRemoteApplicationEvent;
import org.springframework.util.ClassUtils;

/** What the bus needs in a native image. */
class BusHintsTest {

  @Test
  void theEventsOfTheBusAreFoundAndReadInANativeImage() {
    var hints = new RuntimeHints();

    new MemberlistBusBridge.Hints().registerHints(hints, getClass().getClassLoader());

    for (var type :
        List.of(
            EnvironmentChangeRemoteApplicationEvent.class,
            RefreshRemoteApplicationEvent.class,
            UnknownRemoteApplicationEvent.class)) {
      var file = ClassUtils.convertClassNameToResourcePath(type.getName()) + ".class";
      assertThat(RuntimeHintsPredicates.resource().forResource(file)).as(file).accepts(hints);
      assertThat(
              RuntimeHintsPredicates.reflection()
                  .onType(type)
                  .withMemberCategory(MemberCategory.INVOKE_DECLARED_CONSTRUCTORS))
          .as(type.getName())
          .accepts(hints);
    }
  }
}
