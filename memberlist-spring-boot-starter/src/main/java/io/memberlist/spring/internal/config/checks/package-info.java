/** Collects what is wrong with properties, so that one failed start reports all of it. */
@NullMarked
package io.memberlist.spring.internal.config.checks;

import org.jspecify.annotations.NullMarked;
