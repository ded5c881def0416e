/** The JSON of a member in the application's mappers of Jackson 3. */
@NullMarked
package io.memberlist.spring.internal.json;

import org.jspecify.annotations.NullMarked;
