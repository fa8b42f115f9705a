/** Tests of what the commands on collections share. */
@NullMarked
package dev.torc.commands.data.collection;

import org.jspecify.annotations.NullMarked;
