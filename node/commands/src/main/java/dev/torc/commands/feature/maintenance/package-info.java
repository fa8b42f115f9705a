/**
 * Maintenance notifications. Clients that opt in are told when a failover or slot migration begins and ends, so that
 * they can relax their timeouts and reconnect to the right node.
 */
@NullMarked
package dev.torc.commands.feature.maintenance;

import org.jspecify.annotations.NullMarked;
