/**
 * Runs a program with and without the starter, and fails on any difference that {@link
 * io.memberlist.twins.runner.Allowed} does not name. {@link io.memberlist.twins.runner.Program}
 * does so in virtual time, and {@link io.memberlist.twins.runner.Launch} in real processes.
 */
package io.memberlist.twins.runner;
