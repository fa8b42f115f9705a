/** Tests of the package of the same name. */
@NullMarked
package dev.torc.values;

import org.jspecify.annotations.NullMarked;
