/** Commands on lists. */
@NullMarked
package dev.torc.commands.data.list;

import org.jspecify.annotations.NullMarked;
