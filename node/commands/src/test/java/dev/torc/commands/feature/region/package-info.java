/** Tests of what is in the package of the same name. */
@NullMarked
package dev.torc.commands.feature.region;

import org.jspecify.annotations.NullMarked;
