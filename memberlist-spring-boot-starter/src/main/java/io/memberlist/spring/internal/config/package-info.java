/**
 * Turns properties into the configuration of a node, and reports mistakes in them. Not API.
 *
 * <p>{@code ConfigFactory} builds the {@code Config}. {@code LocalPort} takes a free port on a
 * laptop. {@code TestMode} tells features that they run in a test, where {@code TestKeys} stands in
 * for unset keys.
 */
@NullMarked
package io.memberlist.spring.internal.config;

import org.jspecify.annotations.NullMarked;
