/**
 * Seeds from the application's database: each instance keeps its address in one table.
 *
 * <p>{@link io.memberlist.spring.autoconfigure.jdbc.MemberlistJdbcProperties} has the settings, and
 * {@link io.memberlist.spring.autoconfigure.jdbc.MemberlistDataSource} chooses among several data
 * sources. Start at {@link
 * io.memberlist.spring.autoconfigure.jdbc.MemberlistJdbcAutoConfiguration}.
 */
@NullMarked
package io.memberlist.spring.autoconfigure.jdbc;

import org.jspecify.annotations.NullMarked;
