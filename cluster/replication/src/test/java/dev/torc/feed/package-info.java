/** Tests of the copies that a feed begins with. */
@NullMarked
package dev.torc.feed;

import org.jspecify.annotations.NullMarked;
