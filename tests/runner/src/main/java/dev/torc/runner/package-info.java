/**
 * Runs the tests of all modules for {@code ./torc test}, as soon as Maven has compiled them.
 *
 * <p>Maven starts a module's tests only after the tests of its dependencies have finished, which leaves cores idle and
 * starts the longest tests last. Here {@link dev.torc.runner.Schedule} orders all classes by their recorded times, and
 * {@link dev.torc.runner.TestRun} hands them to JVMs that run JUnit on one module's class path each.
 */
@NullMarked
package dev.torc.runner;

import org.jspecify.annotations.NullMarked;
