/**
 * What the test kit shares with the test starter: the random seed of a run, and the report of a
 * failure.
 */
@NullMarked
package io.memberlist.test.internal;

import org.jspecify.annotations.NullMarked;
