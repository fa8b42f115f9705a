/** Keyspace notifications and near-cache invalidations. {@code EventNames} publishes each command's events. */
@NullMarked
package dev.torc.commands.feature.events;

import org.jspecify.annotations.NullMarked;
