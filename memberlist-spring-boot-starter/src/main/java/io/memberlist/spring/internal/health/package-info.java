/** Health checks that work with both Spring Boot 3.5 and 4. */
@NullMarked
package io.memberlist.spring.internal.health;

import org.jspecify.annotations.NullMarked;
