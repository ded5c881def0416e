/**
 * Demo nodes: extra cluster members in this process, which a visitor of the live page can add,
 * kill, stop, pause, slow down or partition. A node is <em>active</em> unless it is paused or
 * stopped.
 *
 * <p>Start at {@link io.memberlist.sample.demo.DemoNodes}. {@link
 * io.memberlist.sample.demo.DemoTransport} wraps the real transport to inject the faults.
 */
@NullMarked
package io.memberlist.sample.demo;

import org.jspecify.annotations.NullMarked;
