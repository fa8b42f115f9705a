package dev.torc.sql.engine;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.RelFactories;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.tools.RelBuilder;
import org.jspecify.annotations.Nullable;

/** Casts the integers that a query adds up to DECIMAL, the type of their sum. Calcite's code needs both to agree. */
final class IntegerSums extends RelHomogeneousShuttle {
    private final RexBuilder terms;

    private IntegerSums(RexBuilder terms) {
        this.terms = terms;
    }

    static RelNode in(RelNode plan) {
        return plan.accept(new IntegerSums(plan.getCluster().getRexBuilder()));
    }

    @Override
    public RelNode visit(RelNode node) {
        RelNode visited = super.visit(node).accept(new RexShuttle() {
            @Override
            public RexNode visitOver(RexOver over) {
                return sums(over.getKind()) ? widened(over) : over;
            }
        });
        return visited instanceof Aggregate aggregate ? widened(aggregate) : visited;
    }

    private static boolean sums(SqlKind kind) {
        return kind == SqlKind.SUM
                || kind == SqlKind.SUM0
                || SqlKind.AVG_AGG_FUNCTIONS.contains(kind)
                || SqlKind.COVAR_AVG_AGG_FUNCTIONS.contains(kind);
    }

    private RexNode widened(RexOver over) {
        return new RexShuttle() {
            @Override
            protected List<RexNode> visitList(List<? extends RexNode> operands, boolean @Nullable [] isUpdated) {
                if (!operands.equals(over.getOperands())) {
                    return List.copyOf(operands);
                }
                if (isUpdated != null) {
                    isUpdated[0] = true;
                }
                return operands.stream().map(IntegerSums.this::decimal).toList();
            }
        }.visitOver(over);
    }

    private RelNode widened(Aggregate aggregate) {
        RelBuilder input = RelFactories.LOGICAL_BUILDER
                .create(aggregate.getCluster(), null)
                .push(aggregate.getInput());
        List<RexNode> columns = new ArrayList<>(input.fields());
        List<AggregateCall> calls = new ArrayList<>();
        for (AggregateCall call : aggregate.getAggCallList()) {
            List<Integer> arguments = new ArrayList<>(call.getArgList());
            for (int i = 0; sums(call.getAggregation().getKind()) && i < arguments.size(); i++) {
                RexNode argument = columns.get(arguments.get(i));
                if (SqlTypeUtil.isIntType(argument.getType())) {
                    arguments.set(i, columns.size());
                    columns.add(decimal(argument));
                }
            }
            calls.add(call.withArgList(arguments));
        }
        return aggregate.copy(
                aggregate.getTraitSet(),
                input.project(columns).build(),
                aggregate.getGroupSet(),
                aggregate.getGroupSets(),
                calls);
    }

    private RexNode decimal(RexNode term) {
        return SqlTypeUtil.isIntType(term.getType())
                ? terms.makeCast(TypeFactory.retyped(terms.getTypeFactory(), term.getType(), SqlTypeName.DECIMAL), term)
                : term;
    }
}
