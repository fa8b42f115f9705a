/** Counts the cache lines that commands on different partitions share. It starts at {@code SharingTest}. */
@NullMarked
package dev.torc.acceptance.sharing;

import org.jspecify.annotations.NullMarked;
