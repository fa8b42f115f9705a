/** Tests of slots that move while clients write. */
@NullMarked
package dev.torc.slots;

import org.jspecify.annotations.NullMarked;
