/** Tests of the commands on bits. */
@NullMarked
package dev.torc.commands.data.bitmap;

import org.jspecify.annotations.NullMarked;
