/** Commands on the bits of strings. The first bit is the highest of the first byte. */
@NullMarked
package dev.torc.commands.data.bitmap;

import org.jspecify.annotations.NullMarked;
