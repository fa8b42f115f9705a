package dev.torc.script.interpreter;

import dev.torc.script.syntax.Expression;
import dev.torc.script.syntax.Expression.Binary;
import dev.torc.script.syntax.Expression.Constant;
import dev.torc.script.syntax.FunctionBody;
import dev.torc.script.syntax.Operator;
import dev.torc.script.syntax.Variable;
import dev.torc.script.value.LuaNumber;
import dev.torc.script.value.LuaString;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Compiles the expressions of one function to nodes. */
class ExpressionCompiler {
    static final Node ONE = new Logic.NumberConstant(LuaNumber.of(1));

    private static final int EXPRESSIONS_A_POLL = 16;

    final String chunk;
    final FunctionBody function;
    /** Number of slots for the function's variables and for operands, see {@link Logic.ReadLate}. */
    private int slots;

    /** The variables in {@link Frame#numbers}, and the nodes that read them. */
    private final Map<Variable, Node> numbers = new HashMap<>();

    private int sincePoll;

    ExpressionCompiler(String chunk, FunctionBody function) {
        this.chunk = chunk;
        this.function = function;
        slots = function.slots();
    }

    final int slots() {
        return slots;
    }

    /** Returns the length of {@link Frame#numbers}. */
    final int numberSlots() {
        return numbers.keySet().stream()
                .mapToInt(variable -> variable.slot() + 1)
                .max()
                .orElse(0);
    }

    /** Makes a new variable {@link Variables.Unboxed}, unless inner functions use it. */
    final void expectNumbers(Variable variable) {
        if (!variable.isCaptured()) {
            keepInNumbers(variable, new Variables.Unboxed(variable.slot()));
        }
    }

    final void keepInNumbers(Variable variable, Node reader) {
        numbers.put(variable, reader);
    }

    final boolean isUnboxed(Variable variable) {
        return numbers.get(variable) instanceof Variables.Unboxed;
    }

    final Site site(int line) {
        return new Site(chunk, function.id(), line);
    }

    final Node[] compileAll(List<Expression> expressions) {
        return expressions.stream().map(this::compile).toArray(Node[]::new);
    }

    static boolean endsMultiple(List<Expression> expressions) {
        return !expressions.isEmpty() && expressions.getLast().isMultiple();
    }

    final Node compile(Expression expression) {
        Node node = plain(expression);
        boolean isPlain = node instanceof Logic.Constant
                || node instanceof Logic.NumberConstant
                || node instanceof Variables.Counter;
        // Calls poll by themselves, and arithmetic in its operands. The compiler must see these nodes as they are.
        if (isPlain || node instanceof Arithmetic || node instanceof Calls || ++sincePoll < EXPRESSIONS_A_POLL) {
            return node;
        }
        sincePoll = 0;
        return new Poll(node);
    }

    private Node plain(Expression expression) {
        return switch (expression) {
            case Constant(Double number) -> new Logic.NumberConstant(number);
            case Constant(Object value) -> new Logic.Constant(value);
            case Expression.Varargs varargs -> new Logic.Varargs();
            case Expression.Function(FunctionBody body) -> closure(body);
            case Expression.Local(Variable variable) -> read(variable);
            case Expression.Global(LuaString name, int line) -> new Variables.Global(name, site(line));
            case Expression.Index index -> index(index);
            case Expression.Call call -> call(call);
            case Expression.MethodCall call ->
                new Calls.Method(
                        compile(call.object()),
                        call.name(),
                        compileAll(call.arguments()),
                        endsMultiple(call.arguments()),
                        site(call.line()),
                        call);
            case Binary binary -> binary(binary);
            case Expression.Unary unary -> unary(unary);
            case Expression.Parentheses(Expression inner) ->
                inner.isMultiple() ? new Logic.First(compile(inner)) : compile(inner);
            case Expression.Table table -> table(table);
        };
    }

    final Calls call(Expression.Call call) {
        return Calls.of(
                compile(call.function()),
                compileAll(call.arguments()),
                endsMultiple(call.arguments()),
                site(call.line()),
                call);
    }

    final Node closure(FunctionBody body) {
        Prototype prototype = FunctionCompiler.compile(chunk, body);
        int[] sources = body.upvalues().stream()
                .mapToInt(variable -> isOwn(variable) ? variable.slot() : -1 - upvalue(variable))
                .toArray();
        return new MakeClosure(prototype, sources);
    }

    final boolean isOwn(Variable variable) {
        return variable.function() == function.id();
    }

    final int upvalue(Variable variable) {
        return function.upvalues().indexOf(variable);
    }

    private Node read(Variable variable) {
        if (!isOwn(variable)) {
            return new Variables.Upvalue(upvalue(variable));
        }
        if (numbers.get(variable) instanceof Node reader) {
            return reader;
        }
        return variable.isCaptured() ? new Variables.Captured(variable.slot()) : new Variables.Local(variable.slot());
    }

    private Node index(Expression.Index index) {
        Site site = site(index.line());
        Node object = compile(index.object());
        if (index.key() instanceof Constant(LuaString name)) {
            return new Indexing.Field(object, name, site, index.object());
        }
        Node key = compile(index.key());
        if (isReadLate(index.object(), index.key())) {
            int slot = slots++;
            return new Indexing.Element(
                    new Logic.ReadLate(object, key, slot), new Variables.Local(slot), site, index.object());
        }
        return new Indexing.Element(object, key, site, index.object());
    }

    private Node table(Expression.Table table) {
        int size = table.fields().size();
        @Nullable Node[] keys = new Node[size];
        Node[] values = new Node[size];
        boolean lastIsMultiple = false;
        for (int i = 0; i < size; i++) {
            Expression.Field field = table.fields().get(i);
            keys[i] = field.key() == null ? null : compile(field.key());
            values[i] = compile(field.value());
            lastIsMultiple = field.key() == null && field.value().isMultiple();
        }
        return new TableConstructor(keys, values, lastIsMultiple, site(table.line()));
    }

    private Node unary(Expression.Unary unary) {
        Expression operand = unary.operand();
        Node node = compile(operand);
        return switch (unary.operator()) {
            case NOT -> new Logic.Not(node);
            case LENGTH -> new Indexing.Length(node, site(unary.line()), operand);
            default ->
                node instanceof Logic.NumberConstant constant
                        ? new Logic.NumberConstant(-constant.value())
                        : new Arithmetic(Operator.NEGATE, node, ONE, site(unary.line()), operand, operand);
        };
    }

    /** Follows the left operands in a loop, because {@code a + b + c + ...} may be long. */
    private Node binary(Binary last) {
        if (last.operator() == Operator.CONCAT) {
            return concat(last);
        }
        Deque<Binary> chain = new ArrayDeque<>();
        Expression first = last;
        while (first instanceof Binary binary && binary.operator() != Operator.CONCAT) {
            chain.push(binary);
            first = binary.left();
        }
        Node left = compile(first);
        List<Node> pieces = new ArrayList<>();
        int carry = chain.size() > Binary.NESTED_MAX ? slots++ : -1;
        int links = 0;
        for (Binary binary : chain) {
            if (links++ == Binary.NESTED_MAX) {
                pieces.add(left);
                left = new Variables.Local(carry);
                links = 1;
            }
            Node right = compile(binary.right());
            boolean shortCircuits = binary.operator() == Operator.AND || binary.operator() == Operator.OR;
            if (!shortCircuits && isReadLate(binary.left(), binary.right())) {
                int slot = slots++;
                left = new Logic.ReadLate(left, right, slot);
                right = new Variables.Local(slot);
            }
            left = combine(binary, left, right);
        }
        pieces.add(left);
        return pieces.size() == 1 ? left : new Chain(pieces.toArray(Node[]::new), carry);
    }

    /** Returns whether {@code first} is a variable that {@code second} may change. */
    private boolean isReadLate(Expression first, Expression second) {
        return first instanceof Expression.Local(Variable variable)
                && isOwn(variable)
                && variable.isCaptured()
                && variable.isAssigned()
                && !(second instanceof Constant || second instanceof Expression.Local);
    }

    private Node combine(Binary binary, Node left, Node right) {
        Site site = site(binary.line());
        return switch (binary.operator()) {
            case AND -> new Logic.And(left, right);
            case OR -> new Logic.Or(left, right);
            case EQUAL -> equal(left, right, site);
            case NOT_EQUAL -> new Logic.Not(equal(left, right, site));
            case LESS, AT_MOST, GREATER, AT_LEAST -> new Comparison.Order(binary.operator(), left, right, site);
            default -> {
                if (left instanceof Logic.NumberConstant a && right instanceof Logic.NumberConstant b) {
                    double result = Arithmetic.compute(binary.operator(), a.value(), b.value());
                    if (!Double.isNaN(result)) {
                        yield new Logic.NumberConstant(result);
                    }
                }
                yield new Arithmetic(binary.operator(), left, right, site, binary.left(), binary.right());
            }
        };
    }

    private static Node equal(Node left, Node right, Site site) {
        if (right instanceof Logic.NumberConstant number) {
            return new Comparison.EqualsNumber(left, number.value());
        }
        return right instanceof Logic.Constant constant
                ? new Comparison.EqualsConstant(left, constant.value())
                : new Comparison.Equal(left, right, site);
    }

    private Node concat(Binary first) {
        List<Expression> operands = new ArrayList<>();
        Expression rest = first;
        while (rest instanceof Binary binary && binary.operator() == Operator.CONCAT) {
            operands.add(binary.left());
            rest = binary.right();
        }
        operands.add(rest);
        return new Concat(compileAll(operands), operands, site(first.line()));
    }
}
