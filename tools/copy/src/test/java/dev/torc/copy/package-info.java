/** Tests of the copier. */
@NullMarked
package dev.torc.copy;

import org.jspecify.annotations.NullMarked;
