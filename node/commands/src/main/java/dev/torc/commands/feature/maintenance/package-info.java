/**
 * Notices of maintenance: clients that ask for them hear when their commands are about to wait for a failover or a move
 * of slots, and when that is over. They relax their time-outs meanwhile, and learn where to go on.
 */
@NullMarked
package dev.torc.commands.feature.maintenance;

import org.jspecify.annotations.NullMarked;
