package io.memberlist.spring.internal.discovery;

import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;

/**
 * Takes the local instance in and out of service, as used by Spring Cloud's {@code serviceregistry}
 * endpoint. The instance is registered while the node runs, so registering it does nothing.
 */
public final class MemberlistServiceRegistry
    implements ServiceRegistry<MemberlistRegistration>, AopInfrastructureBean {

  private static final String UP = "UP";
  private static final String OUT_OF_SERVICE = "OUT_OF_SERVICE";

  private final Consumer<Boolean> outOfService;
  private final BooleanSupplier announced;

  /**
   * Creates a registry without changing the instance's status.
   *
   * @param outOfService called with true to take the instance out of service, false to restore it
   * @param announced tells whether the instance is announced as accepting traffic
   */
  MemberlistServiceRegistry(Consumer<Boolean> outOfService, BooleanSupplier announced) {
    this.outOfService = outOfService;
    this.announced = announced;
  }

  @Override
  public void register(@Nullable MemberlistRegistration registration) {
    // Nothing to do: the node announces itself.
  }

  @Override
  public void deregister(@Nullable MemberlistRegistration registration) {
    // the node deregisters by leaving the cluster
  }

  @Override
  public void close() {
    // there is nothing to release
  }

  /**
   * Announces the status.
   *
   * @param status {@code UP} or {@code OUT_OF_SERVICE}
   * @throws IllegalArgumentException for any other status
   */
  @Override
  public void setStatus(MemberlistRegistration registration, String status) {
    var wanted = status.toUpperCase(Locale.ROOT);
    if (!wanted.equals(UP) && !wanted.equals(OUT_OF_SERVICE)) {
      throw new IllegalArgumentException(
          "status '" + status + "' is neither UP nor OUT_OF_SERVICE");
    }
    outOfService.accept(wanted.equals(OUT_OF_SERVICE));
  }

  @Override
  @SuppressWarnings("unchecked")
  public <T> T getStatus(MemberlistRegistration registration) {
    return (T) (announced.getAsBoolean() ? UP : OUT_OF_SERVICE);
  }
}
