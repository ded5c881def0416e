package io.memberlist.spring.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;

class NodeClassLoaderTest {

  /** Tomcat creates servlet filters, and the beans that they inject, under a loader of its own. */
  static class LikeTomcat {
    @Bean
    String filter(BeanFactory beans) {
      var thread = Thread.currentThread();
      var own = thread.getContextClassLoader();
      thread.setContextClassLoader(new ClassLoader(own) {});
      try {
        return beans.getBean(Memberlist.class).config().name();
      } finally {
        thread.setContextClassLoader(own);
      }
    }
  }

  @Test
  void theNodesThreadsHaveTheApplicationsLoaderEvenIfAFilterInjectsIt() {
    new ApplicationContextRunner()
        .withUserConfiguration(LikeTomcat.class)
        .withConfiguration(AutoConfigurations.of(MemberlistAutoConfiguration.class))
        .withPropertyValues("memberlist.standalone=true", "memberlist.name=filtered")
        .run(context ->
            assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> thread.getName().equals("memberlist-filtered-core"))
                .singleElement()
                .extracting(Thread::getContextClassLoader)
                .isSameAs(context.getClassLoader()));
  }
}
