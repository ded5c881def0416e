/** What the starter and its twins for Spring Boot 3.5 share. No type of Spring appears here. */
@NullMarked
package io.memberlist.spring.internal.spi;

import org.jspecify.annotations.NullMarked;
