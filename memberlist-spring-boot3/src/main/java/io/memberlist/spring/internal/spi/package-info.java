/**
 * What the starter and its twins for Spring Boot 3.5 share. It uses only what both versions have.
 */
@NullMarked
package io.memberlist.spring.internal.spi;

import org.jspecify.annotations.NullMarked;
