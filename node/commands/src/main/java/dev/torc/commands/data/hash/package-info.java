/** Commands on hashes. */
@NullMarked
package dev.torc.commands.data.hash;

import org.jspecify.annotations.NullMarked;
