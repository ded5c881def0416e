/** Announces the application as a service instance. Does not require Spring Cloud. */
@NullMarked
package io.memberlist.spring.autoconfigure.announce;

import org.jspecify.annotations.NullMarked;
