/** Bloom filters. */
@NullMarked
package dev.torc.commands.data.bloom;

import org.jspecify.annotations.NullMarked;
