/** Tests of stored objects. */
@NullMarked
package dev.torc.objects;

import org.jspecify.annotations.NullMarked;
