/**
 * Asks members a question and collects their answers. {@link
 * io.memberlist.cluster.request.Requests} asks and answers, within its {@link
 * io.memberlist.cluster.request.RequestLimits}. A {@link io.memberlist.cluster.request.RequestType}
 * names a question, with a {@link io.memberlist.cluster.request.Codec} for it and one for its
 * answer, and a {@link io.memberlist.cluster.request.RequestHandler} answers it. The asker gets
 * {@link io.memberlist.cluster.request.Answers}: one {@link io.memberlist.cluster.request.Answer}
 * for each addressee.
 */
@NullMarked
package io.memberlist.cluster.request;

import org.jspecify.annotations.NullMarked;
