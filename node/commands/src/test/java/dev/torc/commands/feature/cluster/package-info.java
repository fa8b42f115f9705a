/** Tests of the commands and rules of a cluster. */
@NullMarked
package dev.torc.commands.feature.cluster;

import org.jspecify.annotations.NullMarked;
