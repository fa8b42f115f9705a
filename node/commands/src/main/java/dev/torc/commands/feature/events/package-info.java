/**
 * What happens to keys, and who is told: key-space events ({@code notify-keyspace-events}) and clients with near
 * caches. {@link dev.torc.commands.feature.events.EventNames} has the events of each command.
 */
@NullMarked
package dev.torc.commands.feature.events;

import org.jspecify.annotations.NullMarked;
