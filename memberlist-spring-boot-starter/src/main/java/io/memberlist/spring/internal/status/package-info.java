/** What the features tell an operator about themselves. */
@NullMarked
package io.memberlist.spring.internal.status;

import org.jspecify.annotations.NullMarked;
