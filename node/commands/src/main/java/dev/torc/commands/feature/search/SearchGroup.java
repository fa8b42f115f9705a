package dev.torc.commands.feature.search;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.ClusterChange;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.notes.IndexDefinition;
import java.util.List;
import java.util.Map;

/**
 * Attaches the FT commands, and has FT._LIST, which needs no index. The other handlers are lambdas, because a method
 * reference would load its class at the start.
 */
public final class SearchGroup {
    private SearchGroup() {}

    public static void register(CommandRegistry.Builder commands) {
        commands.on("ft.create", Locking.ALL, ClusterChange.around(call -> IndexCommands.create(call)))
                .on("ft.dropindex", Locking.ALL, ClusterChange.around(call -> IndexCommands.drop(call)))
                .waitOnlyIf(call -> ClusterChange.isNeeded(call.server()), "ft.create", "ft.dropindex")
                .on("ft.search", Locking.NONE, call -> SearchState.guarded(call, () -> SearchCommands.search(call)))
                .on(
                        "ft.aggregate",
                        Locking.NONE,
                        call -> SearchState.guarded(call, () -> SearchCommands.aggregate(call)))
                .on("torc|search", Locking.NONE, call -> ShardSearch.search(call))
                .on("torc|used", Locking.NONE, call -> ShardSearch.used(call))
                .on("ft._list", Locking.NONE, SearchGroup::list)
                .on("ft.info", Locking.NONE, call -> SearchState.guarded(call, () -> IndexInfo.info(call)));
    }

    public static AdmissionCheck outsideOfMulti() {
        return ClusterChange.outsideOfMulti("ft.create", "ft.dropindex", "ft.search", "ft.aggregate", "ft.info");
    }

    /** FT._LIST. With Torc's option DEFINITIONS, each name is followed by the other arguments of its FT.CREATE. */
    private static void list(Call call) {
        if (call.count() > 2 || call.count() == 2 && !call.is(1, "definitions")) {
            throw new CommandException(Errors.SYNTAX);
        }
        Map<String, String> all = StoredIndexes.of(call.server()).all();
        if (call.count() == 1) {
            call.reply().set(all.size());
            all.keySet().forEach(name -> writeText(call.reply(), name));
            return;
        }
        call.reply().array(all.size());
        all.forEach((name, text) -> {
            IndexDefinition definition = IndexDefinition.of(text);
            call.reply().texts(definition == null ? List.of(name) : definition.words());
        });
    }

    /** Redis sends simple strings, which clients decode as text. A line break needs a bulk string. */
    static void writeText(Reply reply, String text) {
        if (text.indexOf('\r') < 0 && text.indexOf('\n') < 0) {
            reply.simple(text);
        } else {
            reply.bulk(text);
        }
    }
}
