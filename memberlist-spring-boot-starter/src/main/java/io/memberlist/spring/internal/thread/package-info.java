/** Creates the threads on which the features call the application. Not API. */
@NullMarked
package io.memberlist.spring.internal.thread;

import org.jspecify.annotations.NullMarked;
