/** Retry backoff, and the pace of polling. Nothing here sleeps or reads a clock, so simulated code can use it. */
@NullMarked
package dev.torc.retry;

import org.jspecify.annotations.NullMarked;
