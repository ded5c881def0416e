/**
 * Failure analysis that explains why the node could not be configured or started, and how to fix
 * it. It is registered in {@code META-INF/spring.factories}.
 */
@NullMarked
package io.memberlist.spring.internal.diagnostics;

import org.jspecify.annotations.NullMarked;
