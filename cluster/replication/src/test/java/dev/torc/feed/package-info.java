/** Tests of slots that move while clients write. */
@NullMarked
package dev.torc.feed;

import org.jspecify.annotations.NullMarked;
