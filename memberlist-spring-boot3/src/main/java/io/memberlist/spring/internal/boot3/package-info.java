/** Twins of the starter's classes, for types that have other names in Spring Boot 3.5. */
@NullMarked
package io.memberlist.spring.internal.boot3;

import org.jspecify.annotations.NullMarked;
