package io.memberlist.spring.internal.codec;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEventCodec;
import io.memberlist.spring.internal.events.MemberlistClusterEventsAutoConfiguration;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.ResolvableType;

/** The codecs of one application, with the Jackson of this Spring Boot or without any. */
record Application(List<ClusterEventCodec> codecs) {

  static final String SNAKE_CASE = "spring.jackson.property-naming-strategy=SNAKE_CASE";
  static final int MAX_BYTES = 1024 * 1024;

  private static final ApplicationContextRunner RUNNER =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  JacksonAutoConfiguration.class,
                  MemberlistAutoConfiguration.class,
                  MemberlistClusterEventsAutoConfiguration.class))
          .withPropertyValues("memberlist.auto-startup=false");

  static Application withoutJackson() {
    return new Application(List.of(new RecordClusterEventCodec()));
  }

  static Application with(String... properties) {
    return of(RUNNER.withPropertyValues(properties));
  }

  @SuppressWarnings("unchecked")
  static Application withMappers(Object... mappers) {
    var runner = RUNNER;
    for (int i = 0; i < mappers.length; i++) {
      var mapper = mappers[i];
      runner = runner.withBean("mapper" + i, (Class<Object>) mapper.getClass(), () -> mapper);
    }
    return of(runner);
  }

  private static Application of(ApplicationContextRunner runner) {
    var codecs = new ArrayList<ClusterEventCodec>();
    runner.run(context -> {
      codecs.add(context.getBean(ClusterEventCodec.class));
      var unused = codecs.get(0).write(""); // takes the mapper from the open context
    });
    codecs.add(new RecordClusterEventCodec());
    return new Application(codecs);
  }

  PayloadWriter writer(Class<?> type) {
    return PayloadWriter.of("the value", type, codecs);
  }

  PayloadWriter listWriter(Class<?> element) {
    return PayloadWriter.ofValue("the list", listOf(element), codecs);
  }

  Payload write(Object value) {
    return writer(value.getClass()).write(value, MAX_BYTES);
  }

  <T> T read(Payload payload, Class<T> type) {
    return type.cast(new PayloadReader(ResolvableType.forClass(type), codecs).read(payload));
  }

  Object readList(Payload payload, Class<?> element) {
    return new PayloadReader(listOf(element), codecs).read(payload);
  }

  private static ResolvableType listOf(Class<?> element) {
    return ResolvableType.forClassWithGenerics(List.class, element);
  }
}
