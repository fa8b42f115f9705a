/** Formats measured latencies and errors as tables and JSON. */
@NullMarked
package dev.torc.load.report;

import org.jspecify.annotations.NullMarked;
