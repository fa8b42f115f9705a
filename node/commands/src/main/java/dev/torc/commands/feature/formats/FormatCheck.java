package dev.torc.commands.feature.formats;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.CarriedTypes;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.spec.Arguments;
import dev.torc.commands.call.spec.CommandFlag;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.call.spec.Trait;
import dev.torc.journal.Downgrade;
import dev.torc.protocol.text.Glob;
import dev.torc.settings.RegionSettings;
import dev.torc.store.FormatLevel;
import dev.torc.store.types.ExpiringHashType;
import dev.torc.store.types.StreamType;
import dev.torc.store.types.ValueType;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses commands that would create data which an older replica or node cannot hold. Commands that only read, change
 * or delete such data are allowed: no older server has the shard in which it already exists.
 *
 * <p>The links check each effect too. So a command that this class misses ends a link, and damages no data.
 */
public final class FormatCheck implements AdmissionCheck {
    private final ServerState server;
    private final OlderServers older;

    public FormatCheck(ServerState server) {
        this.server = server;
        this.older = OlderServers.of(server);
    }

    @Override
    public boolean isOn() {
        return older.limit().level() < FormatLevel.CURRENT;
    }

    @Override
    public Verdict check(Call call, long hash, Context context) {
        String error = context == Context.QUESTION ? null : refusal(call.client(), call.spec(), call);
        return error == null ? Verdict.RUN : Verdict.refuse(error);
    }

    private @Nullable String refusal(Client client, CommandSpec spec, Arguments arguments) {
        FormatLimit limit = older.limit();
        if (limit.level() < FormatLevel.ANNOUNCED
                && server.keyspace().whole().has(client.db())
                && spec.has(CommandFlag.DENYOOM)) {
            return limit.refusal("a key of a whole database", FormatLevel.ANNOUNCED);
        }
        if (limit.level() < FormatLevel.TAG_FAMILIES && spec.has(Trait.ENDS_TAG_FAMILIES)) {
            return limit.refusal(Downgrade.TAG_FAMILY, FormatLevel.TAG_FAMILIES);
        }
        if (limit.level() < FormatLevel.SHIELD && spec.has(Trait.MAKES_SHIELD_RULE)) {
            return limit.refusal("a rule of the shield", FormatLevel.SHIELD);
        }
        if (limit.level() < FormatLevel.SEARCH && spec.has(Trait.MAKES_INDEX)) {
            return limit.refusal("a search index", FormatLevel.SEARCH);
        }
        if (limit.level() < FormatLevel.SEARCH
                && sharesRule(spec, arguments, "@(json|bloom|search)|(json|bf|ft)\\..*")) {
            return limit.refusal("a user's rule about JSON, Bloom filters or search", FormatLevel.SEARCH);
        }
        if (limit.level() < FormatLevel.CLUSTER_SETTINGS && sharesRule(spec, arguments, "torc\\|config")) {
            return limit.refusal("a user's rule about TORC CONFIG", FormatLevel.CLUSTER_SETTINGS);
        }
        if (limit.level() < FormatLevel.ORIGINS && sharesRule(spec, arguments, "torc\\|class")) {
            return limit.refusal("a user's rule about TORC CLASS", FormatLevel.ORIGINS);
        }
        String what = limit.level() < FormatLevel.STREAMS ? createdBy(spec, arguments) : null;
        if (what != null) {
            return limit.refusal(what, FormatLevel.STREAMS);
        }
        ValueType made = typeMadeBy(spec);
        ValueType type = made != null
                ? made
                : CarriedTypes.find(spec, arguments, carried -> carried.formatLevel() > limit.level());
        return type != null && type.formatLevel() > limit.level()
                ? limit.refusal(type.description(), type.formatLevel())
                : null;
    }

    /** An older node lets no user log in whose rules name a command or a category that it does not know. */
    private boolean sharesRule(CommandSpec spec, Arguments arguments, String namePattern) {
        return server.cluster() != null
                && spec.fullName().equals("acl|setuser")
                && IntStream.range(3, arguments.count())
                        .mapToObj(arguments::text)
                        .filter(rule -> !rule.startsWith(">") && !rule.startsWith("<"))
                        .flatMap(rule -> Stream.of(rule.split(" ", -1)))
                        .anyMatch(word -> word.matches("(?i)\\(?[+-](" + namePattern + ")\\)?"));
    }

    /** Returns the type that a command may create, if older servers lack it. Otherwise returns null. */
    private static @Nullable ValueType typeMadeBy(CommandSpec spec) {
        if (!spec.makes().isEmpty()) {
            return ValueType.named(spec.makes());
        }
        if (spec.has(Trait.MAKES_STREAM)) {
            return StreamType.TYPE;
        }
        return spec.has(Trait.MAKES_EXPIRING_HASH) ? ExpiringHashType.TYPE : null;
    }

    /** Returns the words for what a command may create of level 2, beside values. Null stands for nothing. */
    private @Nullable String createdBy(CommandSpec spec, Arguments arguments) {
        if (spec.isWrite() && hasReplicatedKey(spec, arguments)) {
            return "the stamps of a key that regions replicate";
        }
        if (spec.has(Trait.MAKES_LIBRARY)) {
            return "a library of functions";
        }
        return spec.has(Trait.CHANGES_USERS) && server.cluster() != null ? "a cluster's users" : null;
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
