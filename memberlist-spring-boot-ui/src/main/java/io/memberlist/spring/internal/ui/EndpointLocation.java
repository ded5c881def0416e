package io.memberlist.spring.internal.ui;

/**
 * Where the actuator's endpoint is. The page sends its operations there, so that the endpoint's
 * protection applies to them.
 *
 * @param path the path below the root of the actuator's web server
 * @param operations whether the endpoint allows operations
 */
public record EndpointLocation(String path, boolean operations) {}
