/**
 * The starter beside a real Eureka server, with each program as a process on a host of its own.
 * {@code MigrationTest} follows {@code docs/eureka.md}, and {@code LostCallsBenchmark} measures the
 * table of lost calls in {@code docs/figures.md}.
 */
package io.memberlist.eureka;
