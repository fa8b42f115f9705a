/**
 * Client metrics and traces: {@link dev.torc.observability.CacheMeters} in Micrometer,
 * {@link dev.torc.observability.CallSpans} in OpenTelemetry.
 */
@NullMarked
package dev.torc.observability;

import org.jspecify.annotations.NullMarked;
