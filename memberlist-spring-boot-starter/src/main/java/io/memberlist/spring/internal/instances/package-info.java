/**
 * Says which members are instances of this application. {@code ApplicationInstances} has the rule,
 * and {@code ServiceTags} the names of the tags that it reads.
 */
@NullMarked
package io.memberlist.spring.internal.instances;

import org.jspecify.annotations.NullMarked;
