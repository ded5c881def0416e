package io.memberlist.spring.internal.actuate;

import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.jmx.annotation.EndpointJmxExtension;
import org.springframework.lang.Nullable;

/**
 * JMX extension of {@link MemberlistEndpoint}. Operations are selected by name and take arguments
 * that can be typed into a console.
 */
@SuppressWarnings("deprecation") // Spring Boot 3.5 needs Spring's @Nullable on optional arguments
@EndpointJmxExtension(endpoint = MemberlistEndpoint.class)
public class MemberlistEndpointJmxExtension {

  private final MemberlistEndpoint delegate;
  private final WriteAccess access;

  MemberlistEndpointJmxExtension(MemberlistEndpoint delegate, WriteAccess access) {
    this.delegate = delegate;
    this.access = access;
  }

  /** Delegates to {@link MemberlistEndpoint#section}. */
  @ReadOperation
  public Object section(String section, @Nullable String state) {
    return delegate.section(section, state);
  }

  /**
   * Delegates to {@link MemberlistEndpoint#entry}, or to {@link MemberlistEndpoint#owner} for the
   * section {@code owners}.
   */
  @ReadOperation
  public Object entry(String section, String name) {
    return section.equals("owners") ? delegate.owner(name) : delegate.entry(section, name);
  }

  /** Delegates to {@link MemberlistEndpoint#operate}. */
  @WriteOperation
  public @Nullable Object operate(
      String operation,
      @Nullable String seeds,
      @Nullable String timeout,
      @Nullable String key,
      @Nullable Boolean primary) {
    access.require();
    return delegate.operate(operation, seeds, Timeouts.parse(timeout), key, primary);
  }

  /** Delegates to {@link MemberlistEndpoint#change}. */
  @WriteOperation
  public Object change(String section, String name, @Nullable String value) {
    access.require();
    return delegate.change(section, new String[] {name}, value);
  }

  /** Delegates to {@link MemberlistEndpoint#remove}. */
  @DeleteOperation
  public void remove(String section, String name) {
    access.require();
    delegate.remove(section, name);
  }
}
