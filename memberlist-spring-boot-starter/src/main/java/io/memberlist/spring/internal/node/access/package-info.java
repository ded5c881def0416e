/**
 * How a feature gets the node, and for how long. It takes the {@code FeatureNode}, starts and stops
 * in one of the {@code Phases}, and is a {@code NodeUser} if it needs the node until the end.
 */
@NullMarked
package io.memberlist.spring.internal.node.access;

import org.jspecify.annotations.NullMarked;
