/** What the test support plugs into other libraries. It is not for applications. */
@NullMarked
package io.memberlist.spring.test.internal;

import org.jspecify.annotations.NullMarked;
