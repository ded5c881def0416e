package io.memberlist.spring.test.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.event.NodeFailedEvent;
import io.memberlist.spring.test.AutoConfigureMemberlist;
import io.memberlist.spring.test.MemberlistEvents;
import io.memberlist.spring.test.TestCluster;
import java.time.Duration;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Role;

/** An aspect on all listeners also meets those of the test starter. */
@SpringBootTest
@AutoConfigureMemberlist
@Import(AspectOnListenersTest.Aspect.class)
class AspectOnListenersTest {

  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  @SuppressWarnings("serial")
  static class Aspect extends NameMatchMethodPointcutAdvisor {
    Aspect() {
      super((MethodInterceptor) call -> call.proceed());
      setMappedName("onApplicationEvent");
    }
  }

  @Test
  void theTestStartsAndEventsAreRecorded(@Autowired MemberlistEvents events, TestCluster cluster) {
    cluster.peer("peer-1").fail();
    cluster.advance(Duration.ofSeconds(20));

    assertThat(events.all()).hasAtLeastOneElementOfType(NodeFailedEvent.class);
  }
}
