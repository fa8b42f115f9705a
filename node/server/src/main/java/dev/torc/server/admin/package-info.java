/**
 * The HTTP admin port: Prometheus metrics and health checks. It has its own threads, and reads the same counters as
 * INFO.
 */
@NullMarked
package dev.torc.server.admin;

import org.jspecify.annotations.NullMarked;
