package dev.torc.sql.engine;

import dev.torc.sql.keys.KeyPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.calcite.DataContext;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what a query's conditions say about a column of text. Conditions of other forms are ignored.
 *
 * @param all conditions that a row must all meet
 * @param context has the values of a prepared statement's parameters
 */
record Conditions(List<RexNode> all, DataContext context) {
    /** Stands for bytes that are no UTF-8. Servers cannot search for it. */
    private static final char REPLACEMENT = 0xFFFD;

    /** Returns the patterns of the conditions {@code column LIKE constant}. */
    List<KeyPattern> patterns(int column) {
        List<KeyPattern> patterns = new ArrayList<>();
        for (RexNode condition : all) {
            if (condition instanceof RexCall call
                    && call.op.equals(SqlStdOperatorTable.LIKE)
                    && isColumn(call.operands.getFirst(), column)) {
                String like = constant(call.operands.get(1));
                String escape = call.operands.size() > 2 ? constant(call.operands.get(2)) : "";
                if (like != null && escape != null) {
                    patterns.add(KeyPattern.ofLike(like, escape));
                }
            }
        }
        return patterns;
    }

    /** Returns the only values that =, IN or OR allow in a column, or null if no condition lists them. */
    @Nullable Set<String> values(int column) {
        for (RexNode condition : all) {
            Set<String> values = values(condition, column);
            if (values != null) {
                return values;
            }
        }
        return null;
    }

    private @Nullable Set<String> values(RexNode condition, int column) {
        Set<String> values = new TreeSet<>();
        for (RexNode alternative : RelOptUtil.disjunctions(condition)) {
            if (!(alternative instanceof RexCall call && call.isA(SqlKind.EQUALS))) {
                return null;
            }
            int side = isColumn(call.operands.getFirst(), column) ? 0 : 1;
            String value = constant(call.operands.get(1 - side));
            if (value == null || !isColumn(call.operands.get(side), column)) {
                return null;
            }
            values.add(value);
        }
        return values;
    }

    private static boolean isColumn(RexNode node, int column) {
        return node instanceof RexInputRef reference && reference.getIndex() == column;
    }

    private @Nullable String constant(RexNode node) {
        Object value = switch (node) {
            case RexLiteral literal -> literal.getValue2();
            case RexDynamicParam parameter -> context.get(parameter.getName());
            default -> null;
        };
        return value instanceof String text && text.indexOf(REPLACEMENT) < 0 ? text : null;
    }
}
