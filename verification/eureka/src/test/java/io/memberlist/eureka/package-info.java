/**
 * The starter beside a real Eureka server, with each program as a process on a host of its own.
 * {@code MigrationTest} follows {@code docs/reference/eureka.md}, and {@code LostCallsBenchmark}
 * measures the table of lost calls in {@code docs/reference/figures.md}.
 */
package io.memberlist.eureka;
