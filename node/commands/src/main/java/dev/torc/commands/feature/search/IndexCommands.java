package dev.torc.commands.feature.search;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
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
            var _ = SchemaParser.parse(definition.words());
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
            requireRightToDrop(call, name);
            if (!deletes || DocumentDeletion.goOn(call)) {
                stored.store.change(call, changes -> stored.drop(name, changes));
            }
        });
    }

    /** Keeps applications from dropping each other's indexes. A definition that cannot be read may cover any key. */
    private static void requireRightToDrop(Call call, String name) {
        SearchState search = SearchState.of(call.server());
        SearchIndex index = search.indexes().find(name);
        List<String> prefixes = index == null ? List.of("") : index.schema().prefixes();
        if (!prefixes.stream().allMatch(search.requireUser(call.client().user()).writableKeys(StoredIndexes.DB))) {
            throw new SearchException("NOPERM this user may not drop the index " + StoredIndexes.quoted(name)
                    + " (expected: the right to write keys that are named like each of its prefixes)");
        }
    }
}
