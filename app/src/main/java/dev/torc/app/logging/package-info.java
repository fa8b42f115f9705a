/**
 * Logging to standard output or a file, controlled by {@code loglevel} and {@code logfile}. It is configured in code,
 * because parsing XML would take 10% of the startup time.
 */
@NullMarked
package dev.torc.app.logging;

import org.jspecify.annotations.NullMarked;
