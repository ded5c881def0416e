/**
 * Auto-configuration for the live page, which is off unless {@code memberlist.ui.enabled} is true.
 *
 * <p>{@link io.memberlist.spring.autoconfigure.ui.MemberlistUiAutoConfiguration} defines its beans
 * from {@link io.memberlist.spring.autoconfigure.ui.MemberlistUiProperties}. {@link
 * io.memberlist.spring.autoconfigure.ui.MemberlistMvcUiAutoConfiguration} and {@link
 * io.memberlist.spring.autoconfigure.ui.MemberlistReactiveUiAutoConfiguration} add its routes.
 */
@NullMarked
package io.memberlist.spring.autoconfigure.ui;

import org.jspecify.annotations.NullMarked;
