/** Tests of the generic commands. */
@NullMarked
package dev.torc.commands.data.key;

import org.jspecify.annotations.NullMarked;
