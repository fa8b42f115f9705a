package dev.torc.commands.feature.connection;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.environment.ChangesSince;
import dev.torc.commands.feature.tracking.ClientTracking;
import dev.torc.commands.feature.users.User;
import dev.torc.commands.feature.users.Users;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** CLIENT POSITION and MISSED: let a client with a near cache recover from a broken link. */
final class ChangesCommands {
    private ChangesCommands() {}

    static void register(CommandRegistry.Builder commands) {
        commands.on("client|position", Locking.NONE, ChangesCommands::position)
                .on("client|missed", Locking.NONE, ChangesCommands::missed);
    }

    /** CLIENT POSITION. Messages about changes before the position must come before the reply. */
    private static void position(Call call) {
        requireKnownHere(call);
        String position = call.server().replication().changesSince().position(call.client());
        if (position != null) {
            awaitTellers(call.keyspace());
            call.client().connection().mailbox().deliverAll();
            call.reply().bulk(position);
        }
    }

    /**
     * Waits until changes made so far have been announced. Whoever makes a change announces it before unlocking the
     * key's partition.
     */
    private static void awaitTellers(Keyspace keyspace) {
        for (int i = 0; i < keyspace.partitions(); i++) {
            Partition partition = keyspace.partition(i);
            partition.lock();
            partition.unlock();
        }
    }

    private static void missed(Call call) {
        requireKnownHere(call);
        ChangesSince.Missed missed;
        try {
            missed = call.server().replication().changesSince().missed(call.client(), call.text(2));
        } catch (NumberFormatException e) {
            throw new CommandException(Errors.BAD_POSITION);
        }
        if (missed == null) {
            return;
        }
        Reply reply = call.reply();
        reply.array(2);
        reply.bulk(missed.position());
        reply.bulks(missed.tags() && !looksForItsKeys(call) ? null : readable(call, missed.keys()));
    }

    /** The names come from all databases, so a user who has only some learns nothing, and must drop its cache. */
    private static @Nullable List<byte[]> readable(Call call, @Nullable List<byte[]> keys) {
        User user = Users.of(call.server()).limiting(call.client());
        if (keys == null || keys.isEmpty() || user == null) {
            return keys;
        }
        if (!user.hasAllDatabases()) {
            return null;
        }
        return user.readableKeys(call.db()) instanceof Predicate<String> isReadable
                ? keys.stream()
                        .filter(key -> isReadable.test(new String(key, StandardCharsets.ISO_8859_1)))
                        .toList()
                : keys;
    }

    /**
     * Whether the client checks its cached keys one by one with EXISTS, by which it also finds out which were
     * invalidated by tags or patterns.
     */
    private static boolean looksForItsKeys(Call call) {
        ClientTracking tracking = ClientTracking.of(call.client());
        return tracking != null && !tracking.broadcast();
    }

    private static void requireKnownHere(Call call) {
        if (!call.server().replication().changesSince().isKnownHere(call.nowMs())) {
            throw new CommandException(ConnectionErrors.NO_CHANGES_HERE);
        }
    }
}
