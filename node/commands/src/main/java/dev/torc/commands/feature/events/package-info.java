/**
 * What happens to keys, and who is told: key-space events ({@code notify-keyspace-events}) and clients with near
 * caches. {@code EventNames} publishes the events of each command.
 */
@NullMarked
package dev.torc.commands.feature.events;

import org.jspecify.annotations.NullMarked;
