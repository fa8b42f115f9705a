/** Commands on sets. */
@NullMarked
package dev.torc.commands.data.set;

import org.jspecify.annotations.NullMarked;
