/** The budget of the Java heap, which everything in a process shares. */
@NullMarked
package dev.torc.heap;

import org.jspecify.annotations.NullMarked;
