/**
 * What the hot paths cost, each beside a baseline that does the same with what the JDK or a
 * well-kept library has, in the same run: the ratio holds on any machine.
 *
 * <p>Start at {@code HotPathsBenchmark}; a benchmark {@code x} has its baseline in {@code
 * xBaseline}.
 */
@NullMarked
package io.memberlist.research.benchmark;

import org.jspecify.annotations.NullMarked;
