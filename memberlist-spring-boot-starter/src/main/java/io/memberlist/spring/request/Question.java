package io.memberlist.spring.request;

/**
 * Declares the type of the answer to a {@link ClusterRequest}.
 *
 * @param <A> the type of the answer, or {@link Void} if the members only confirm
 */
public interface Question<A> {}
