/** Tests of reading from the SSD. */
@NullMarked
package dev.torc.store.ssd;

import org.jspecify.annotations.NullMarked;
