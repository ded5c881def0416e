/**
 * The JSON of a member in the application's mappers of Jackson 3.
 *
 * <p>{@code NodeModule} writes and reads a {@code Node} in the form of {@code NodeJson}, but only
 * where the application has no form of its own. Mappers find the module as a service, or get it
 * from {@code MapperPostProcessor}. Its counterpart for Jackson 2 is in {@code
 * memberlist-spring-boot3}. Events need no module, because annotations hide their source.
 */
@NullMarked
package io.memberlist.spring.internal.json;

import org.jspecify.annotations.NullMarked;
