/** Tests of the values on an SSD. */
@NullMarked
package dev.torc.tier;

import org.jspecify.annotations.NullMarked;
