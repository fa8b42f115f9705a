package dev.torc.commands.feature.formats;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.spec.Arguments;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.call.spec.Trait;
import dev.torc.journal.Effects;
import dev.torc.memory.MemoryRange;
import dev.torc.protocol.text.Glob;
import dev.torc.settings.RegionSettings;
import dev.torc.snapshot.rdb.PayloadTypes;
import dev.torc.store.FormatLevel;
import dev.torc.store.Record;
import dev.torc.store.types.ValueType;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Refuses commands that would create data which an older replica or node cannot hold. Commands that only read, change
 * or delete such data are allowed: no older server has the shard in which it already exists.
 *
 * <p>The links check each effect too. So a command that this class misses ends a link, and damages no data.
 */
public final class FormatCheck implements AdmissionCheck {
    private static final String STREAM = "a stream";
    private static final String EXPIRING_HASH = "a hash whose fields expire";
    private static final int PAYLOAD = 3;

    private final ServerState server;
    private final OlderServers older;

    private FormatCheck(ServerState server) {
        this.server = server;
        this.older = OlderServers.of(server);
    }

    public static void register(CommandRegistry.Builder commands) {
        commands.check(FormatCheck::new);
    }

    @Override
    public @Nullable String refusal(Client client, CommandSpec spec, Arguments arguments, Context context) {
        FormatLimit limit = older.limit();
        if (limit.level() >= FormatLevel.STREAMS || context == Context.QUESTION) {
            return null;
        }
        String what = createdBy(spec, arguments);
        return what == null ? null : limit.refusal(what, FormatLevel.STREAMS);
    }

    /** Returns the words for the data of level 2 that a command may create, or null if there is none. */
    private @Nullable String createdBy(CommandSpec spec, Arguments arguments) {
        if (spec.isWrite() && hasReplicatedKey(spec, arguments)) {
            return "the stamps of a key that regions replicate";
        }
        if (spec.has(Trait.MAKES_STREAM)) {
            return STREAM;
        }
        if (spec.has(Trait.MAKES_EXPIRING_HASH)) {
            return EXPIRING_HASH;
        }
        if (spec.has(Trait.MAKES_LIBRARY)) {
            return "a library of functions";
        }
        if (spec.has(Trait.CHANGES_USERS) && server.cluster() != null) {
            return "a cluster's users";
        }
        if (spec.has(Trait.HAS_EFFECTS)) {
            return appliedBy(arguments);
        }
        return spec.has(Trait.HAS_PAYLOAD) ? restoredBy(arguments) : null;
    }

    private static @Nullable String appliedBy(Arguments arguments) {
        Effects effects = new Effects().of(arguments.address(PAYLOAD), arguments.length(PAYLOAD));
        while (effects.problem().isEmpty()) {
            int type = effects.next().type();
            if (ValueType.exists(type) && ValueType.of(type).formatLevel() >= FormatLevel.STREAMS) {
                return ValueType.of(type).description();
            }
        }
        return null;
    }

    private static @Nullable String restoredBy(Arguments arguments) {
        long payload = arguments.address(PAYLOAD);
        int length = arguments.length(PAYLOAD);
        int first = length == 0 ? 0 : new MemoryRange().set(payload, length).getUnsignedByte(payload);
        return switch (PayloadTypes.of(first)) {
            case Record.STREAM -> STREAM;
            case Record.EXPIRING_HASH -> EXPIRING_HASH;
            default -> null;
        };
    }

    private boolean hasReplicatedKey(CommandSpec spec, Arguments arguments) {
        RegionSettings settings = server.settings().regions;
        if (settings.region.value().isEmpty()) {
            return false;
        }
        KeyPositions keys = arguments.keys(spec);
        for (String pattern : settings.replicated.value()) {
            byte[] glob = pattern.getBytes(StandardCharsets.ISO_8859_1);
            for (int i = 0; i < keys.count(); i++) {
                int at = keys.position(i);
                if (Glob.matches(glob, arguments.address(at), arguments.length(at), false)) {
                    return true;
                }
            }
        }
        return false;
    }
}
