/**
 * The actuator endpoint {@code memberlist} and the info contributor.
 *
 * <p>{@link io.memberlist.spring.autoconfigure.actuate.MemberlistEndpointAutoConfiguration} defines
 * {@link io.memberlist.spring.autoconfigure.actuate.MemberlistEndpoint}, which {@link
 * io.memberlist.spring.autoconfigure.actuate.MemberlistEndpointWebExtension} exposes over HTTP and
 * {@link io.memberlist.spring.autoconfigure.actuate.MemberlistEndpointJmxExtension} over JMX.
 * {@link io.memberlist.spring.autoconfigure.actuate.MemberlistSanitizingAutoConfiguration} masks
 * keys in other endpoints.
 *
 * <p>{@link io.memberlist.spring.autoconfigure.actuate.MemberlistDescriptor}, {@link
 * io.memberlist.spring.autoconfigure.actuate.MemberDescriptor}, {@link
 * io.memberlist.spring.autoconfigure.actuate.OwnershipDescriptor}, {@link
 * io.memberlist.spring.autoconfigure.actuate.EventDescriptor} and {@link
 * io.memberlist.spring.autoconfigure.actuate.OperationDescriptors} describe the responses. Programs
 * parse them, so existing fields keep their names and order, although new ones may be added. Absent
 * values are omitted. Each body is an {@code OperationResponseBody}, which Spring Boot writes over
 * HTTP with the actuator's own mapper. Instants and durations are formatted here, because JMX uses
 * the application's mapper. Request bodies are flat objects, because Boot reads them as maps of
 * strings. Every wait for other members has a timeout.
 */
@NullMarked
package io.memberlist.spring.autoconfigure.actuate;

import org.jspecify.annotations.NullMarked;
