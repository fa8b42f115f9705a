/** The process-wide Java heap budget. */
@NullMarked
package dev.torc.heap;

import org.jspecify.annotations.NullMarked;
