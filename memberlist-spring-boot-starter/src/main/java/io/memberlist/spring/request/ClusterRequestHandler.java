package io.memberlist.spring.request;

import io.memberlist.spring.internal.request.RequestHints;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;

/**
 * Marks the one method of an application that answers a {@link ClusterRequest}.
 *
 * <p>The method takes the request, and optionally the name of the asking member as a {@code
 * String}. It returns the answer, or a {@code CompletionStage} or {@code Mono} of it; for a {@code
 * Question<Void>} it may be {@code void}. The asker gets the text of an exception as a failure.
 *
 * <p>The method runs at most once for each request, on several threads at a time. It may block, and
 * may ask in turn.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Reflective(RequestHints.class)
public @interface ClusterRequestHandler {}
