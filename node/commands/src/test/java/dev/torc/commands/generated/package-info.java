/** Plays every command, in forms that are generated from its spec, against rights, slots and locks. */
@NullMarked
package dev.torc.commands.generated;

import org.jspecify.annotations.NullMarked;
