/** The status that each feature reports to operators. */
@NullMarked
package io.memberlist.spring.internal.status;

import org.jspecify.annotations.NullMarked;
