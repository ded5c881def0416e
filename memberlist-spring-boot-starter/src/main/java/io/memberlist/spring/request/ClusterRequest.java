package io.memberlist.spring.request;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;

/**
 * Gives a {@link Question} type its name on the wire. Class names are never sent, so each
 * application may have its own copy of the type.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Reflective(RequestReflection.class)
public @interface ClusterRequest {

  /** The name that identifies the type on the wire. Must be the same in every application. */
  String value();
}
