/**
 * Shares the regions of Hibernate's second-level cache. Start at {@code SecondLevel}, the only
 * class here that may be loaded without Hibernate.
 */
@NullMarked
package io.memberlist.spring.internal.cache.hibernate;

import org.jspecify.annotations.NullMarked;
