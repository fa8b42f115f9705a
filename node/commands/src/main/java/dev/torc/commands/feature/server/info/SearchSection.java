package dev.torc.commands.feature.server.info;

import dev.torc.commands.feature.search.SearchState;
import dev.torc.commands.feature.search.StoredIndexes;
import dev.torc.search.index.SearchIndex;
import dev.torc.search.index.SearchIndex.Figures;
import java.util.List;
import java.util.function.ToLongFunction;

/** INFO's section about search, with the sums over all indexes. A server that has never used search has none. */
final class SearchSection {
    private SearchSection() {}

    static void search(InfoSource now, InfoText out) {
        StoredIndexes stored = StoredIndexes.of(now.server());
        SearchState search = stored.searchIfUsed();
        if (search == null) {
            return;
        }
        List<Figures> all =
                search.indexes().all().stream().map(SearchIndex::figures).toList();
        out.section("Search");
        out.field("search_number_of_indexes", stored.all().size())
                .field(
                        "search_indexes_building",
                        all.stream().filter(each -> each.builtShare() < 1).count())
                .field("search_documents", sum(all, Figures::documents))
                .field("search_used_memory_indexes", sum(all, Figures::bytes))
                .field("search_waiting_keys", sum(all, Figures::waitingKeys))
                .field("search_unlinked_vectors", sum(all, Figures::unlinkedVectors))
                .field("search_indexing_failures", sum(all, Figures::failures))
                .field("search_waiting_queries", search.waitingSearches())
                .field("search_rejected_queries", search.rejectedSearches());
    }

    private static long sum(List<Figures> all, ToLongFunction<Figures> figure) {
        return all.stream().mapToLong(figure).sum();
    }
}
