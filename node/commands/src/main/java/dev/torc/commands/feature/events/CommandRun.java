package dev.torc.commands.feature.events;

import dev.torc.commands.call.spec.Arguments;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.store.Keyspace;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A command that has run and changed keys.
 *
 * @param db the client's database
 * @param changed the keys in the order of their first changes; at least one
 * @param formerTypes null unless somebody wants to hear of overwritten keys
 */
record CommandRun(
        CommandSpec command,
        Arguments arguments,
        Keyspace keyspace,
        int db,
        long nowMs,
        List<ChangedKey> changed,
        @Nullable FormerTypes formerTypes) {}
