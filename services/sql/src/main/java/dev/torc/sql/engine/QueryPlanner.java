package dev.torc.sql.engine;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.apache.calcite.adapter.enumerable.EnumerableConvention;
import org.apache.calcite.adapter.enumerable.EnumerableRel;
import org.apache.calcite.adapter.enumerable.EnumerableRules;
import org.apache.calcite.jdbc.CalcitePrepare;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptPlanner;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.plan.hep.HepProgram;
import org.apache.calcite.prepare.CalciteCatalogReader;
import org.apache.calcite.prepare.CalcitePrepareImpl;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.metadata.DefaultRelMetadataProvider;
import org.apache.calcite.rel.rules.CoreRules;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlExplain;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParseException;
import org.apache.calcite.sql.parser.SqlParser;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.sql2rel.ConvertToChecked;
import org.apache.calcite.sql2rel.SqlToRelConverter;
import org.apache.calcite.tools.Program;
import org.apache.calcite.tools.Programs;
import org.apache.calcite.util.ImmutableBitSet;

/** Prepares one statement. It admits only queries, and tells each scan what the query needs of it. */
final class QueryPlanner extends CalcitePrepareImpl {
    /** Finds the word "value" as group 1, and skips texts, quoted names and comments. */
    private static final Pattern VALUE = Pattern.compile("(?isU)'[^']*'|\"[^\"]*\"|--[^\n]*|/\\*.*?\\*/|\\b(value)\\b");

    private final CacheSchema cache;

    QueryPlanner(CacheSchema cache) {
        this.cache = cache;
    }

    @Override
    protected SqlParser createParser(String sql, SqlParser.Config config) {
        // SQL reserves the word VALUE, but nobody should have to quote this column.
        String text = VALUE.matcher(sql.stripTrailing().replaceFirst(";$", ""))
                .replaceAll(found -> found.group(1) == null ? "$0" : "\"$1\"");
        try {
            SqlNode statement = SqlParser.create(text, config).parseStmt();
            if (!(statement instanceof SqlExplain explain ? explain.getExplicandum() : statement).isA(SqlKind.QUERY)) {
                throw new IllegalArgumentException(
                        "SQL is read-only here (expected: SELECT, WITH, VALUES or EXPLAIN PLAN FOR)");
            }
        } catch (SqlParseException e) {
            throw new IllegalArgumentException(Engine.reason(e));
        }
        cache.forgetColumns();
        return SqlParser.create(text, config);
    }

    @Override
    protected CalcitePreparingStmt getPreparingStmt(
            CalcitePrepare.Context context, Type elementType, CalciteCatalogReader catalog, RelOptPlanner planner) {
        RelOptCluster cluster = createCluster(planner, new RexBuilder(context.getTypeFactory()));
        // Keys come in no order, and Calcite's merge join would sort both sides.
        planner.removeRule(EnumerableRules.ENUMERABLE_MERGE_JOIN_RULE);
        return new CalcitePreparingStmt(
                this,
                context,
                catalog,
                context.getTypeFactory(),
                context.getRootSchema(),
                EnumerableRel.Prefer.ARRAY,
                cluster,
                EnumerableConvention.INSTANCE,
                createConvertletTable()) {
            @Override
            protected SqlToRelConverter getSqlToRelConverter(
                    SqlValidator validator, CatalogReader reader, SqlToRelConverter.Config config) {
                // By default a long IN list becomes a join, which would scan all keys.
                return super.getSqlToRelConverter(validator, reader, config.withInSubQueryThreshold(Integer.MAX_VALUE));
            }

            @Override
            protected SqlValidator createSqlValidator(CatalogReader reader, UnaryOperator<SqlValidator.Config> change) {
                return super.createSqlValidator(
                        reader, config -> change.apply(config).withTypeCoercionFactory(TextCoercion::new));
            }

            @Override
            protected Program getProgram() {
                return program();
            }
        };
    }

    /** Moves conditions and projections next to the scans, narrows the scans, and leaves the rest to Calcite. */
    private static Program program() {
        List<RelOptRule> downward = List.of(
                CoreRules.FILTER_INTO_JOIN,
                CoreRules.JOIN_CONDITION_PUSH,
                CoreRules.FILTER_PROJECT_TRANSPOSE,
                CoreRules.FILTER_MERGE);
        return Programs.sequence(
                Programs.subQuery(DefaultRelMetadataProvider.INSTANCE),
                (_, plan, _, _, _) -> StoredTexts.in(NumberTexts.in(plan)),
                (_, plan, _, _, _) ->
                        plan.accept(new ConvertToChecked(plan.getCluster().getRexBuilder(), true)),
                Programs.decorrelate(),
                (_, plan, _, _, _) -> IntegerSums.in(plan),
                Programs.of(
                        HepProgram.builder().addRuleCollection(downward).build(),
                        true,
                        DefaultRelMetadataProvider.INSTANCE),
                Programs.trim(),
                (_, plan, _, _, _) -> narrowed(plan, allColumns(plan), List.of()),
                Programs.standard());
    }

    /**
     * Returns a plan whose scans read less. All filters stay in the plan, so a scan may return too many rows.
     *
     * @param used the columns of {@code plan} that its parent reads
     * @param conditions that its parent applies to its rows
     */
    private static RelNode narrowed(RelNode plan, ImmutableBitSet used, List<RexNode> conditions) {
        if (plan instanceof KeyScan scan) {
            return scan.narrowed(used, conditions);
        }
        List<RelNode> inputs = new ArrayList<>();
        for (RelNode input : plan.getInputs()) {
            inputs.add(
                    switch (plan) {
                        case Filter filter ->
                            narrowed(
                                    input,
                                    used.union(RelOptUtil.InputFinder.bits(filter.getCondition())),
                                    RelOptUtil.conjunctions(RexUtil.expandSearch(
                                            plan.getCluster().getRexBuilder(), null, filter.getCondition())));
                        case Project project ->
                            narrowed(
                                    input,
                                    RelOptUtil.InputFinder.bits(project.getProjects(), null),
                                    project.containsOver()
                                            ? List.of()
                                            : RelOptUtil.pushPastProject(conditions, project));
                        case Aggregate aggregate ->
                            narrowed(input, ImmutableBitSet.of(RelOptUtil.getAllFields(aggregate)), List.of());
                        default -> narrowed(input, allColumns(input), List.of());
                    });
        }
        return inputs.isEmpty() ? plan : plan.copy(plan.getTraitSet(), inputs);
    }

    private static ImmutableBitSet allColumns(RelNode plan) {
        return ImmutableBitSet.range(plan.getRowType().getFieldCount());
    }
}
