/**
 * {@link io.memberlist.spring.autoconfigure.jdbc.MemberlistDataSource} chooses the data source for
 * the table of seeds. The table is defined in {@code schema.sql}, beside it.
 */
@NullMarked
package io.memberlist.spring.autoconfigure.jdbc;

import org.jspecify.annotations.NullMarked;
