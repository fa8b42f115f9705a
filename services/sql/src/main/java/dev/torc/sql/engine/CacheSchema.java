package dev.torc.sql.engine;

import dev.torc.sql.keys.KeyPattern;
import dev.torc.sql.keys.KeySource;
import dev.torc.sql.keys.Limits;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import org.apache.calcite.DataContext;
import org.apache.calcite.DataContexts;
import org.apache.calcite.schema.Table;
import org.apache.calcite.schema.impl.AbstractSchema;
import org.apache.calcite.schema.lookup.LikePattern;
import org.apache.calcite.schema.lookup.Lookup;
import org.apache.calcite.schema.lookup.Named;
import org.jspecify.annotations.Nullable;

/** The table {@code keys}, and a table for any name with a {@code *} in it. */
final class CacheSchema extends AbstractSchema implements Lookup<Table> {
    private static final String KEYS = "keys";

    private final Supplier<KeySource> sources;
    private final Limits limits;
    private final Map<String, Table> sampled = new HashMap<>();

    /** Calcite creates a context for each execution of a query. */
    private final Map<DataContext, Execution> executions = new WeakHashMap<>();

    CacheSchema(Supplier<KeySource> sources, Limits limits) {
        this.sources = sources;
        this.limits = limits;
    }

    /** Makes the next query take new samples, since fields come and go. */
    void forgetColumns() {
        sampled.clear();
    }

    private Execution execution(DataContext context) {
        return executions.computeIfAbsent(context, _ -> new Execution(sources.get(), limits, context));
    }

    @Override
    public Lookup<Table> tables() {
        return this;
    }

    @Override
    public @Nullable Table get(String name) {
        if (name.equalsIgnoreCase(KEYS)) {
            return new KeysTable(this::execution);
        }
        return name.contains("*") ? sampled.computeIfAbsent(name, this::sample) : null;
    }

    private Table sample(String pattern) {
        Execution sampling = new Execution(sources.get(), limits, DataContexts.EMPTY);
        return new PatternTable(this::execution, KeyPattern.of(pattern), sampling, limits.sample());
    }

    @Override
    public @Nullable Named<Table> getIgnoreCase(String name) {
        Table table = get(name);
        return table == null ? null : new Named<>(name, table);
    }

    @Override
    public Set<String> getNames(LikePattern pattern) {
        return pattern.matcher().apply(KEYS) ? Set.of(KEYS) : Set.of();
    }
}
