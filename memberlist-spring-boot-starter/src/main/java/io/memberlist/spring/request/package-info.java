/**
 * Asks other members a typed question, which an annotated method answers.
 *
 * <p>A request is a {@link io.memberlist.spring.request.Question} that {@link
 * io.memberlist.spring.request.ClusterRequest} names. {@link
 * io.memberlist.spring.request.ClusterRequests} sends it, and a {@link
 * io.memberlist.spring.request.ClusterRequestHandler} answers it.
 */
@NullMarked
package io.memberlist.spring.request;

import org.jspecify.annotations.NullMarked;
