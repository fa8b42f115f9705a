/**
 * Generates requests for load tests: keys, value sizes and commands. The caller supplies the random generator, so runs
 * are reproducible.
 */
@NullMarked
package dev.torc.load.traffic;

import org.jspecify.annotations.NullMarked;
