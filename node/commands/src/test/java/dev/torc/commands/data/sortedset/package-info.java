/** Tests of the commands on sorted sets. */
@NullMarked
package dev.torc.commands.data.sortedset;

import org.jspecify.annotations.NullMarked;
