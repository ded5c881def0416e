/**
 * Implements requests and answers on one channel. Handlers and completions run on separate workers,
 * so that application code does not block the channel; only when the node stops are open requests
 * completed directly. See section 25 of {@code docs/dev/extensions.md}.
 *
 * <p>Terms:
 *
 * <ul>
 *   <li><i>asker</i> and <i>responder</i>: the side that sends a request, and the side that answers
 *       it.
 *   <li><i>question</i>: the message that carries a request.
 *   <li><i>open request</i>: a request of this node that has not been completed yet.
 *   <li><i>call</i>: a received request that has not been answered yet.
 *   <li><i>probe</i>: a question without a type, whose failure confirms the messages before it.
 *   <li><i>lane</i>: what waits in the {@code Outbox} for one member.
 *   <li><i>worker</i>: a channel that is used only to run tasks.
 *   <li><i>turn</i>: one execution of a task on a worker.
 * </ul>
 */
@NullMarked
package io.memberlist.cluster.internal.request;

import org.jspecify.annotations.NullMarked;
