package io.memberlist.spring.request;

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
 * Question<Void>} it may be {@code void}. If it throws, the sender receives a failure with the
 * exception's text.
 *
 * <p>The method runs at most once for each request, and may run on several threads at a time. It
 * may block, and may send requests of its own.
 *
 * <p>An instance runs up to {@code memberlist.requests.handlers} handlers at a time. Further
 * requests wait, and are not handled if their time runs out meanwhile. So that slow requests cannot
 * block all others, each type of request that has no running handler may start one beyond the
 * limit, unless the limit is 1.
 *
 * <p>While a request that a handler has sent is unanswered, that handler does not count towards the
 * limit, even a limit of 1. If it blocks for the answer, it still occupies a thread, so return the
 * future instead.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Reflective(RequestReflection.class)
public @interface ClusterRequestHandler {}
