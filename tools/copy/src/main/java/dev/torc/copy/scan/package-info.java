/** Reads a server's keys and values with ordinary commands, which every Redis, Valkey and Torc answers. */
@NullMarked
package dev.torc.copy.scan;

import org.jspecify.annotations.NullMarked;
