/**
 * Adds JSON support for members to the application's Jackson 3 mappers.
 *
 * <p>{@code NodeModule} writes and reads a {@code Node} in the {@code NodeJson} format, unless the
 * application defines its own. Mappers find the module as a service, or get it from {@code
 * MapperPostProcessor}. The module for Jackson 2 is in {@code memberlist-spring-boot3}. The
 * starter's events need no module, because annotations keep their {@code source} out of the JSON.
 *
 * <p>{@code Jackson3Mapping} and its modules write and read events, requests and answers. They work
 * on copies, and never change a mapper of the application.
 */
@NullMarked
package io.memberlist.spring.internal.json;

import org.jspecify.annotations.NullMarked;
