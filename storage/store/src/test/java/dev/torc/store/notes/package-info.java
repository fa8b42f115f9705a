/** Tests of notes. */
@NullMarked
package dev.torc.store.notes;

import org.jspecify.annotations.NullMarked;
