/** Support for applications that are processed ahead of time. */
@NullMarked
package io.memberlist.spring.internal.aot;

import org.jspecify.annotations.NullMarked;
