/**
 * Turns properties into the configuration of a node, and reports mistakes in them. Not API.
 *
 * <p>{@code ConfigFactory} builds the {@code Config}. {@code LocalPort} picks a free port if
 * several instances run on one machine. In a test, {@code TestKeys} replaces unset keys with random
 * ones, and {@code TestSeeds} leaves out the application's seeds.
 */
@NullMarked
package io.memberlist.spring.internal.config;

import org.jspecify.annotations.NullMarked;
