package dev.torc.commands.feature.search;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.client.Wait;
import dev.torc.protocol.reply.Reply;
import dev.torc.search.index.Scope;
import dev.torc.search.index.SearchIndex;
import dev.torc.search.index.SearchIndex.Figures;
import dev.torc.search.schema.Field;
import dev.torc.search.schema.FieldType;
import dev.torc.search.schema.Schema;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/**
 * FT.INFO. Libraries rebuild schemas from the reply, and node-redis 4 reads its first 24 fields by position. So those
 * have the order of older versions of Redis, and all others follow.
 */
final class IndexInfo {
    private static final double MB = 1 << 20;
    private static final String NO_FAILURE = "N/A";

    /** Flags in Redis's order. */
    private static final List<Field.Flag> FLAGS = List.of(
            Field.Flag.CASESENSITIVE,
            Field.Flag.SORTABLE,
            Field.Flag.UNF,
            Field.Flag.NOSTEM,
            Field.Flag.NOINDEX,
            Field.Flag.WITHSUFFIXTRIE,
            Field.Flag.INDEXEMPTY,
            Field.Flag.INDEXMISSING);

    private IndexInfo() {}

    static void info(Call call) {
        if (call.server().cluster() != null) {
            ClusterIndexInfo.info(call);
            return;
        }
        SearchState search = SearchState.of(call.server());
        SearchIndex index = search.require(call, call.text(1));
        Scope scope = search.scope(search.user(call.client()), search.deadline(-1));
        Executor workers = search.workers(call.client().user());
        Figures figures = call.mayWait()
                ? Wait.ask(call.client(), index, late -> workers.execute(() -> count(index, scope, late)))
                : figures(index, scope);
        if (figures != null) {
            write(call.reply(), index.schema(), figures);
        }
    }

    /** Answers also if the index fails to catch up, because a client waits. */
    private static void count(SearchIndex index, Scope scope, Wait<Figures> late) {
        Figures figures = visible(index.figures(), scope);
        try {
            figures = figures(index, scope);
        } finally {
            late.answer(figures);
        }
    }

    /** Returns this server's figures as a user sees them. It may take until the scope's deadline. */
    static Figures figures(SearchIndex index, Scope scope) {
        return visible(index.figures(new Scope(null, scope.slots(), scope.deadline())), scope);
    }

    /** Leaves out the last failure if the user may not read its key. Totals stay, as DBSIZE tells them too. */
    private static Figures visible(Figures all, Scope scope) {
        Predicate<String> readable = scope.keys();
        String key = all.lastFailedKey();
        if (readable == null || key != null && readable.test(key)) {
            return all;
        }
        return new Figures(
                all.documents(),
                all.terms(),
                all.bytes(),
                all.termBytes(),
                all.vectorBytes(),
                all.builtShare(),
                all.waitingKeys(),
                all.unlinkedVectors(),
                all.searches(),
                all.failures(),
                null,
                null);
    }

    static void write(Reply reply, Schema schema, Figures figures) {
        Map<String, Object> info = new LinkedHashMap<>();
        info.put("index_name", schema.name());
        info.put("index_options", List.of());
        info.put("index_definition", definition(schema));
        info.put(
                "attributes",
                schema.fields().stream()
                        .map(field -> attribute(field, reply.isResp3()))
                        .toList());
        addFigures(info, figures);
        if (hasOwnStopWords(schema)) {
            info.put("stopwords_list", schema.stopWords().stream().sorted().toList());
        }
        info.put("total_index_memory_sz_mb", figures.bytes() / MB);
        info.put("number_of_uses", figures.searches());
        info.put("waiting_keys", figures.waitingKeys());
        info.put("unlinked_vectors", figures.unlinkedVectors());
        Map<String, Object> errors = new LinkedHashMap<>();
        errors.put("indexing failures", figures.failures());
        errors.put("last indexing error", Objects.requireNonNullElse(figures.lastFailure(), NO_FAILURE));
        errors.put("last indexing error key", Objects.requireNonNullElse(figures.lastFailedKey(), NO_FAILURE));
        info.put("Index Errors", errors);
        write(reply, info);
    }

    private static Map<String, Object> definition(Schema schema) {
        Map<String, Object> definition = new LinkedHashMap<>();
        definition.put("key_type", schema.source().name());
        definition.put("prefixes", schema.prefixes());
        if (!schema.language().equals("english")) {
            definition.put("default_language", schema.language());
        }
        definition.put("default_score", 1.0);
        return definition;
    }

    private static boolean hasOwnStopWords(Schema schema) {
        return schema.words().stream()
                .skip(1)
                .takeWhile(word -> !word.equalsIgnoreCase("schema"))
                .anyMatch("stopwords"::equalsIgnoreCase);
    }

    /** In RESP2, flags follow the pairs as single words. */
    private static Object attribute(Field field, boolean isResp3) {
        Map<String, Object> pairs = new LinkedHashMap<>();
        pairs.put("identifier", field.identifier());
        pairs.put("attribute", field.name());
        switch (field.type()) {
            case FieldType.Numeric _ -> pairs.put("type", "NUMERIC");
            case FieldType.Geo _ -> pairs.put("type", "GEO");
            case FieldType.Text(double weight) -> {
                pairs.put("type", "TEXT");
                pairs.put("WEIGHT", weight);
            }
            case FieldType.Tag(int separator) -> {
                pairs.put("type", "TAG");
                pairs.put("SEPARATOR", separator == FieldType.NO_SEPARATOR ? "" : Character.toString(separator));
            }
            case FieldType.Vector vector -> addVector(pairs, vector);
        }
        List<String> flags = FLAGS.stream().filter(field::has).map(Enum::name).toList();
        if (isResp3) {
            pairs.put("flags", flags);
            return pairs;
        }
        List<Object> words = new ArrayList<>();
        pairs.forEach((name, value) -> words.addAll(List.of(name, value)));
        words.addAll(flags);
        return words;
    }

    private static void addVector(Map<String, Object> pairs, FieldType.Vector vector) {
        pairs.put("type", "VECTOR");
        pairs.put("algorithm", vector.algorithm().name());
        pairs.put("data_type", vector.element().name());
        pairs.put("dim", vector.dimensions());
        pairs.put("distance_metric", vector.metric().name());
        if (vector.algorithm() == FieldType.Algorithm.HNSW) {
            pairs.put("M", vector.links());
            pairs.put("ef_construction", vector.buildBreadth());
        }
    }

    /** The zeros stand for what an index of Torc does not keep: offsets of words, sort values, blocks and cursors. */
    private static void addFigures(Map<String, Object> info, Figures figures) {
        info.put("num_docs", figures.documents());
        info.put("max_doc_id", figures.documents());
        info.put("num_terms", figures.terms());
        info.put("num_records", figures.terms());
        info.put("inverted_sz_mb", figures.termBytes() / MB);
        info.put("vector_index_sz_mb", figures.vectorBytes() / MB);
        info.put("total_inverted_index_blocks", 0);
        info.put("offset_vectors_sz_mb", 0.0);
        info.put("doc_table_size_mb", Math.max(0, figures.bytes() - figures.termBytes() - figures.vectorBytes()) / MB);
        info.put("sortable_values_size_mb", 0.0);
        info.put("key_table_size_mb", 0.0);
        info.put("records_per_doc_avg", (double) figures.terms() / Math.max(1, figures.documents()));
        info.put("bytes_per_record_avg", (double) figures.termBytes() / Math.max(1, figures.terms()));
        info.put("offsets_per_term_avg", 0.0);
        info.put("offset_bits_per_record_avg", 0.0);
        info.put("hash_indexing_failures", figures.failures());
        info.put("indexing", figures.builtShare() < 1 ? 1 : 0);
        info.put("percent_indexed", figures.builtShare());
        info.put("gc_stats", Map.of());
        info.put("cursor_stats", Map.of());
    }

    private static void write(Reply reply, Object value) {
        switch (value) {
            case Double number -> reply.doubleValue(number);
            case Number number -> reply.integer(number.longValue());
            case List<?> items -> {
                reply.array(items.size());
                items.forEach(item -> write(reply, item));
            }
            case Map<?, ?> pairs -> {
                reply.map(pairs.size());
                pairs.forEach((name, item) -> {
                    write(reply, name);
                    write(reply, item);
                });
            }
            default -> SearchGroup.writeText(reply, value.toString());
        }
    }
}
