/** Servers that hold three times their {@code maxmemory}, because they compress it. */
@NullMarked
package dev.torc.acceptance.compression;

import org.jspecify.annotations.NullMarked;
