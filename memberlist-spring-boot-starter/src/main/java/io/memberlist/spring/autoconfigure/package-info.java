/**
 * Auto-configuration of a node: properties, beans, lifecycle.
 *
 * <p>Start at {@link io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration}.
 *
 * <p>The conditions, {@code CheckedProperties}, {@code PropertyViolations}, {@code NodeDecorator}
 * and {@code NodeMessages} are public only for the starter's other packages. They are not meant for
 * applications.
 */
@NullMarked
package io.memberlist.spring.autoconfigure;

import org.jspecify.annotations.NullMarked;
