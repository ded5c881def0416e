/** Health, in terms that Spring Boot 3.5 and 4 have in common. */
@NullMarked
package io.memberlist.spring.internal.health;

import org.jspecify.annotations.NullMarked;
