/** Commands on strings. */
@NullMarked
package dev.torc.commands.data.string;

import org.jspecify.annotations.NullMarked;
