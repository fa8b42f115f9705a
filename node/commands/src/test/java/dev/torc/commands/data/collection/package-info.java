/** Tests of the generic commands. */
@NullMarked
package dev.torc.commands.data.collection;

import org.jspecify.annotations.NullMarked;
