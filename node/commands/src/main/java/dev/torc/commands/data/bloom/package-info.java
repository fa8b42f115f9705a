/** The BF commands, on the Bloom filters of {@link dev.torc.values.bloom}. */
@NullMarked
package dev.torc.commands.data.bloom;

import org.jspecify.annotations.NullMarked;
