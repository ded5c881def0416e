/**
 * Reports through Spring Boot's actuator: the endpoint {@code memberlist}, health, info and meters.
 *
 * <p>{@code MemberlistEndpointWebExtension} exposes {@code MemberlistEndpoint} over HTTP, and
 * {@code MemberlistEndpointJmxExtension} over JMX. {@code KeySanitizer} masks keys in other
 * endpoints. {@code NodeHealth} is the health check for both Spring Boot 3.5 and 4.
 *
 * <p>The {@code Descriptor} classes describe the responses. Programs parse them, so existing fields
 * keep their names and order, although new ones may be added. Absent values are omitted. Each body
 * is an {@code OperationResponseBody}, which Spring Boot writes over HTTP with the actuator's own
 * mapper. Instants and durations are formatted here, because JMX uses the application's mapper.
 * Request bodies are flat objects, because Boot reads them as maps of strings. Every wait for other
 * members has a timeout.
 */
@NullMarked
package io.memberlist.spring.internal.actuate;

import org.jspecify.annotations.NullMarked;
