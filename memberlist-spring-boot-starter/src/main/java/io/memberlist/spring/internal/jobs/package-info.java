/** Connects Spring's scheduler and proxies, and the starter's tags, with the coordinator. */
@NullMarked
package io.memberlist.spring.internal.jobs;

import org.jspecify.annotations.NullMarked;
