/** Carries the events of Spring Cloud Bus between members, without a broker. */
@NullMarked
package io.memberlist.spring.internal.bus;

import org.jspecify.annotations.NullMarked;
