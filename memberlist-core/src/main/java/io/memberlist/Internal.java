package io.memberlist;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a type that is public only so that other packages of this library can reach it.
 *
 * <p>Such a type is not meant for applications. It and its nested types carry the {@code @hidden}
 * tag, which leaves them out of the Javadoc. Code that already uses it keeps working within a major
 * version, unless it relies on a wrong result that a release corrects. The types of {@code
 * memberlist-simulator} can change at any time.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Internal {}
