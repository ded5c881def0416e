/**
 * Finds the state and jobs that an application still keeps separately on each instance.
 *
 * <p>{@code Advice} decides when the advice is logged, and {@code Checks} lists what it looks for
 * and what it says. {@code Jobs}, {@code LocalData}, {@code Quartz} and {@code WebBeans} inspect
 * the beans, and {@code OwnBeans} tells the application's beans from those of libraries.
 */
@NullMarked
package io.memberlist.spring.internal.advice;

import org.jspecify.annotations.NullMarked;
