/** Tests of what is in the package of the same name. */
@NullMarked
package dev.torc.commands.feature.blocking;

import org.jspecify.annotations.NullMarked;
