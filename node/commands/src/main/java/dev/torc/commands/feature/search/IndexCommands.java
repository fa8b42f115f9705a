package dev.torc.commands.feature.search;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.feature.users.User;
import dev.torc.search.index.SearchIndex;
import dev.torc.search.schema.SchemaParser;
import dev.torc.search.schema.SearchException;
import dev.torc.store.notes.IndexDefinition;
import java.util.List;

/** FT.CREATE and FT.DROPINDEX. */
final class IndexCommands {
    private IndexCommands() {}

    static void create(Call call) {
        if (call.db() != StoredIndexes.DB) {
            throw new CommandException("Cannot create index on db != 0");
        }
        StoredIndexes stored = StoredIndexes.of(call.server());
        // Some libraries create their indexes before each write, so this error must not wait for the managers.
        if (stored.all().containsKey(call.text(1))) {
            throw new CommandException(StoredIndexes.EXISTS);
        }
        IndexDefinition definition = new IndexDefinition(call.texts(1));
        try {
            requirePermission(
                    call, "create", SchemaParser.parse(definition.words()).prefixes());
        } catch (SearchException e) {
            throw new CommandException(e.reply());
        }
        stored.store.change(call, changes -> stored.create(definition, changes));
    }

    static void drop(Call call) {
        String name = call.text(1);
        StoredIndexes stored = StoredIndexes.of(call.server());
        if (DocumentDeletion.isPartOfAnotherNode(call)) {
            SearchState.guarded(call, () -> DocumentDeletion.doPart(call));
            return;
        }
        // redis-py sends an empty word in place of DD.
        boolean deletes = call.count() == 3 && call.is(2, "dd");
        if (call.count() > 3 || call.count() == 3 && !deletes && call.length(2) > 0) {
            throw new CommandException("Unknown argument (expected: FT.DROPINDEX index [DD])");
        }
        SearchState.guarded(call, () -> {
            if (!stored.all().containsKey(name)) {
                throw new CommandException(StoredIndexes.missing(name));
            }
            SearchIndex index = SearchState.of(call.server()).indexes().find(name);
            // A definition that cannot be read may cover any key.
            requirePermission(
                    call, "drop", index == null ? List.of("") : index.schema().prefixes());
            if (!deletes || DocumentDeletion.goOn(call)) {
                stored.store.change(call, changes -> stored.drop(name, changes));
            }
        });
    }

    /** Keeps applications from indexing each other's keys, and from dropping each other's indexes. */
    private static void requirePermission(Call call, String action, List<String> prefixes) {
        if (call.client().member()) {
            return;
        }
        User user = SearchState.requireUser(call.server(), call.client().user());
        if (!prefixes.stream().allMatch(user.writableKeys(StoredIndexes.DB))) {
            throw new SearchException(
                    "NOPERM this user may not " + action + " the index " + StoredIndexes.quoted(call.text(1))
                            + ": it requires write permission on all of the index's prefixes");
        }
    }
}
