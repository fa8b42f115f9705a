/**
 * Makes the requests of a load generator: chooses keys, sizes of values and commands, and writes the bytes. The caller
 * provides the random generator, so a seed repeats a run. Knows nothing of connections.
 */
@NullMarked
package dev.torc.load.traffic;

import org.jspecify.annotations.NullMarked;
