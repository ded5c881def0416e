/**
 * {@link io.memberlist.spring.autoconfigure.boot3.MemberlistBoot3AutoConfiguration} applies only on
 * Spring Boot 3.5.
 */
@NullMarked
package io.memberlist.spring.autoconfigure.boot3;

import org.jspecify.annotations.NullMarked;
