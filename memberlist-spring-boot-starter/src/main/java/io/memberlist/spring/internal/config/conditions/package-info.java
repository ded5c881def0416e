/** The conditions under which the starter defines its beans. */
@NullMarked
package io.memberlist.spring.internal.config.conditions;

import org.jspecify.annotations.NullMarked;
