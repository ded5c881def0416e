/**
 * Finds seeds outside the properties. With {@code JdbcSeeds}, each instance keeps its address in
 * one table of the application's database. The two connection details factories use members in
 * Docker Compose or Testcontainers containers.
 */
@NullMarked
package io.memberlist.spring.internal.seeds;

import org.jspecify.annotations.NullMarked;
