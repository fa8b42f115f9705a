package dev.torc.commands.data.json;

import dev.torc.commands.call.Call;
import dev.torc.values.json.Document;
import dev.torc.values.json.Edits;
import dev.torc.values.json.JsonKind;
import dev.torc.values.json.Place;
import dev.torc.values.json.path.JsonPath;
import java.util.List;

/** JSON.DEL and JSON.CLEAR. They count a value once, and not at all if it lies within another match. */
final class Removals {
    private Removals() {}

    /** Runs JSON.DEL. The key goes with the root, or with the root's last child. */
    static void delete(Call call, Documents documents) {
        JsonPath path = documents.path(2);
        Document document = documents.findToChange();
        List<Place> matches = document == null ? List.of() : outermost(path.find(document, documents.work));
        call.reply().integer(matches.size());
        if (document == null || matches.isEmpty()) {
            return;
        }
        long ofRoot = matches.stream()
                .filter(match -> match.parent() instanceof Place parent && parent.parent() == null)
                .count();
        if (path.isRoot() || ofRoot == document.size(document.root())) {
            call.delete(call.key());
            return;
        }
        Edits edits = document.edit();
        matches.forEach(edits::remove);
        documents.commit(edits);
    }

    static void clear(Call call, Documents documents) {
        if (call.count() > 3) {
            throw call.wrongArity();
        }
        JsonPath path = documents.path(2);
        Document document = documents.change();
        Edits edits = document.edit();
        int cleared = 0;
        for (Place match : outermost(path.find(document, documents.work))) {
            JsonKind kind = document.kind(match.node());
            if ((kind == JsonKind.ARRAY || kind == JsonKind.OBJECT) && document.size(match.node()) > 0) {
                edits.clear(match);
                cleared++;
            } else if ((kind == JsonKind.INTEGER || kind == JsonKind.REAL) && document.real(match.node()) != 0) {
                edits.replace(match, 0L);
                cleared++;
            }
        }
        documents.commit(edits);
        call.reply().integer(cleared);
    }

    private static List<Place> outermost(List<Place> matches) {
        Matches nodes = new Matches(matches);
        return matches.stream()
                .filter(match -> !nodes.enclose(match) && nodes.isFirstVisit(match))
                .toList();
    }
}
