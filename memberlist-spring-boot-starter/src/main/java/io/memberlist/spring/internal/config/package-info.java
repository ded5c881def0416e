/** Turns properties into the configuration of a node, and reports mistakes in them. Not API. */
@NullMarked
package io.memberlist.spring.internal.config;

import org.jspecify.annotations.NullMarked;
