package dev.torc.commands.feature.server.info;

import dev.torc.commands.feature.search.SearchState;
import dev.torc.commands.feature.search.StoredIndexes;
import dev.torc.search.index.SearchIndex;
import dev.torc.search.index.SearchIndex.Figures;
import java.util.List;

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
                .field(
                        "search_documents",
                        all.stream().mapToLong(Figures::documents).sum())
                .field(
                        "search_used_memory_indexes",
                        all.stream().mapToLong(Figures::bytes).sum())
                .field(
                        "search_waiting_keys",
                        all.stream().mapToLong(Figures::waitingKeys).sum())
                .field(
                        "search_unlinked_vectors",
                        all.stream().mapToLong(Figures::unlinkedVectors).sum())
                .field(
                        "search_indexing_failures",
                        all.stream().mapToLong(Figures::failures).sum())
                .field("search_waiting_queries", search.waitingSearches())
                .field("search_rejected_queries", search.rejectedSearches());
    }
}
