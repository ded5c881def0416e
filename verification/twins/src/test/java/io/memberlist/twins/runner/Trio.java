package io.memberlist.twins.runner;

import io.memberlist.Config;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.springframework.context.ApplicationContext;

/** Three instances of a program in virtual time, on which the cost of an operation is counted. */
public final class Trio implements AutoCloseable {

  private static final Duration DELIVERY = Duration.ofSeconds(2);

  private final Deployment deployment;

  public Trio(Program<?> program) {
    deployment = new Deployment(Twin.THREE, program.blueprint);
    for (int i = 0; i < 3; i++) {
      deployment.start(List.of());
    }
    deployment.settle();
  }

  public <T> T first(Class<T> bean) {
    return deployment.instances.getFirst().context.getBean(bean);
  }

  public <T> void each(Class<T> bean, Consumer<T> action) {
    contexts().forEach(context -> action.accept(context.getBean(bean)));
  }

  public List<ApplicationContext> contexts() {
    return deployment.instances.stream().<ApplicationContext>map(each -> each.context).toList();
  }

  /** Lets a member without an application join. */
  public void addMember(String name) {
    var seed = deployment.instances.getFirst().node;
    var key = seed.memberlist().keyring().orElseThrow().keys().getFirst();
    var config = Config.lan().withImprovements().name(name).secretKey(key).build();
    var member = deployment.time.cluster.add(config).memberlist();
    member.start();
    member.join(List.of(seed.name()));
  }

  /** Runs the code, and lets its messages arrive. */
  public void run(Runnable code) {
    code.run();
    deployment.time.pass(DELIVERY);
  }

  /** Runs code that waits for the others, on all instances at once. */
  public <T> void together(Class<T> bean, Consumer<T> action) {
    contexts().stream()
        .map(context -> context.getBean(bean))
        .map(each -> deployment.time.begin(Executors.callable(() -> action.accept(each))))
        .toList()
        .forEach(deployment::finish);
  }

  @Override
  public void close() {
    deployment.close();
  }
}
