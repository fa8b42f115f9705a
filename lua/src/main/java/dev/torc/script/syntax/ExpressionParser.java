package dev.torc.script.syntax;

import dev.torc.script.syntax.Expression.Call;
import dev.torc.script.syntax.Expression.Constant;
import dev.torc.script.syntax.Expression.Field;
import dev.torc.script.syntax.Expression.Index;
import dev.torc.script.syntax.Expression.MethodCall;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaString;
import java.util.ArrayList;
import java.util.List;

/** Parses expressions. {@link Parser} adds statements. */
abstract class ExpressionParser {
    private static final int UNARY_PRIORITY = 8;
    private static final int MAX_LEVELS = 200;
    /**
     * Maximum number of links in a chain such as {@code a.b:c().d}. Links are not levels of the syntax, but each needs
     * some stack when it runs.
     */
    private static final int MAX_HEIGHT = 1_000;

    final Lexer lexer;

    Scope scope;
    private int levels;
    /** Depth of nested parts in the expression that was read last. */
    private int height;

    ExpressionParser(Lexer lexer, Scope scope, int levels) {
        this.levels = levels;
        this.lexer = lexer;
        this.scope = scope;
    }

    /** Parses a function. The current token begins its parameters. */
    abstract FunctionBody functionBody(boolean isMethod, int line);

    final Expression expression() {
        Expression expression = expression(0);
        noteHeight();
        return expression;
    }

    final void noteHeight() {
        scope.depth = Math.max(scope.depth, scope.blocks + height);
    }

    final List<Expression> expressions() {
        List<Expression> all = new ArrayList<>();
        int tallest = 0;
        do {
            if (!all.isEmpty()) {
                all.add(readHere(all.removeLast()));
            }
            all.add(expression());
            tallest = Math.max(tallest, height);
        } while (accept(','));
        height = tallest;
        return all;
    }

    /**
     * Returns an expression that reads a field or a global with the line of the last token. Lua notices such a read
     * only at the token after it, so errors name that line.
     */
    private Expression readHere(Expression expression) {
        return switch (expression) {
            case Index(Expression object, Expression key, int line) -> new Index(object, key, lexer.lastLine);
            case Expression.Global(LuaString name, int line) -> new Expression.Global(name, lexer.lastLine);
            default -> expression;
        };
    }

    private Expression expression(int priority) {
        enterLevel();
        Expression left;
        Operator unary = Operator.unary(lexer.kind);
        if (unary != null) {
            lexer.next();
            Expression operand = expression(UNARY_PRIORITY);
            left = new Expression.Unary(unary, operand, lexer.lastLine);
            grow(height);
        } else {
            left = simple();
        }
        Operator operator = Operator.binary(lexer.kind);
        int tallest = height;
        for (int links = 1; operator != null && operator.left > priority; links++) {
            lexer.next();
            left = readHere(left);
            Expression right = expression(operator.right);
            tallest = Math.max(tallest, height);
            grow(tallest
                    + Math.min(links - 1, 2 * Expression.Binary.NESTED_MAX)); // a concatenation may join two chains
            left = new Expression.Binary(operator, left, right, lexer.lastLine);
            operator = Operator.binary(lexer.kind);
        }
        leaveLevel();
        return left;
    }

    private Expression simple() {
        height = 1;
        Expression constant = switch (lexer.kind) {
            case Token.NUMBER, Token.STRING -> new Constant(lexer.value);
            case Token.NIL -> new Constant(null);
            case Token.TRUE -> new Constant(true);
            case Token.FALSE -> new Constant(false);
            case Token.DOTS -> {
                if (!scope.hasVarargs) {
                    throw lexer.errorHere("cannot use '...' outside a vararg function");
                }
                scope.usesVarargs = true;
                yield new Expression.Varargs();
            }
            case '{' -> table();
            case Token.FUNCTION -> {
                lexer.next();
                FunctionBody body = functionBody(false, lexer.line());
                height = 1;
                yield new Expression.Function(body);
            }
            default -> suffixed();
        };
        if (constant instanceof Constant || constant instanceof Expression.Varargs) {
            lexer.next();
        }
        return constant;
    }

    /** Parses a variable or an expression in parentheses, with all indexes and calls that follow. */
    final Expression suffixed() {
        Expression expression = prefix();
        while (true) {
            int before = height;
            switch (lexer.kind) {
                case '.' -> {
                    lexer.next();
                    LuaString name = name();
                    expression = new Index(expression, new Constant(name), lexer.lastLine);
                }
                case '[' -> {
                    Expression key = bracketedKey();
                    expression = new Index(expression, key, lexer.lastLine);
                }
                case ':' -> {
                    lexer.next();
                    LuaString name = name();
                    int line = lexer.line();
                    expression = new MethodCall(expression, name, arguments(), line);
                }
                case '(', Token.STRING, '{' -> {
                    int line = lexer.line();
                    expression = new Call(expression, arguments(), line);
                }
                default -> {
                    return expression;
                }
            }
            grow(Math.max(before, height));
        }
    }

    private Expression prefix() {
        height = 1;
        if (lexer.kind == Token.NAME) {
            return variable(name());
        }
        if (lexer.kind != '(') {
            throw lexer.errorHere("unexpected symbol");
        }
        int line = lexer.line();
        lexer.next();
        Expression inner = expression(0);
        expectClosing(')', '(', line);
        return new Expression.Parentheses(readHere(inner));
    }

    final Expression variable(LuaString name) {
        Variable variable = scope.find(name);
        if (variable != null) {
            return new Expression.Local(variable);
        }
        return new Expression.Global(name, lexer.lastLine);
    }

    final Expression bracketedKey() {
        lexer.next();
        Expression key = expression(0);
        expect(']');
        return key instanceof Expression.Parentheses(Constant constant) ? constant : key;
    }

    private List<Expression> arguments() {
        if (lexer.kind == Token.STRING) {
            Expression text = new Constant(lexer.value);
            lexer.next();
            return List.of(text);
        }
        if (lexer.kind == '{') {
            return List.of(table());
        }
        if (lexer.kind != '(') {
            throw lexer.errorHere("function arguments expected");
        }
        int line = lexer.line();
        if (line != lexer.lastLine) {
            throw lexer.errorHere("ambiguous syntax (function call x new statement)");
        }
        lexer.next();
        if (accept(')')) {
            return List.of();
        }
        List<Expression> all = expressions();
        expectClosing(')', '(', line);
        all.add(readHere(all.removeLast()));
        return all;
    }

    private Expression table() {
        int line = lexer.line();
        expect('{');
        List<Field> fields = new ArrayList<>();
        int tallest = 1;
        while (lexer.kind != '}') {
            fields.add(field());
            tallest = Math.max(tallest, height);
            if (!accept(',') && !accept(';')) {
                break;
            }
            readLastHere(fields);
        }
        expectClosing('}', '{', line);
        readLastHere(fields);
        grow(tallest);
        return new Expression.Table(fields, lexer.lastLine);
    }

    private void readLastHere(List<Field> fields) {
        if (!fields.isEmpty() && fields.getLast().key() == null) {
            fields.add(new Field(null, readHere(fields.removeLast().value())));
        }
    }

    private Field field() {
        if (lexer.kind != '[' && !(lexer.kind == Token.NAME && lexer.peek() == '=')) {
            return new Field(null, expression(0));
        }
        height = 1;
        Expression key = lexer.kind == '[' ? bracketedKey() : new Constant(name());
        int keyHeight = height;
        expect('=');
        Expression value = expression(0);
        height = Math.max(keyHeight, height);
        return new Field(key, value);
    }

    private void grow(int below) {
        height = below + 1;
        if (height > MAX_HEIGHT) {
            throw lexer.error("chunk has too many syntax levels");
        }
    }

    final void enterLevel() {
        if (++levels > MAX_LEVELS) {
            throw lexer.error("chunk has too many syntax levels");
        }
    }

    final int levelsLeft() {
        return MAX_LEVELS - levels;
    }

    final void leaveLevel() {
        levels--;
    }

    final LuaString name() {
        if (lexer.kind != Token.NAME || !(lexer.value instanceof LuaString name)) {
            throw expected(Token.NAME);
        }
        lexer.next();
        return name;
    }

    final boolean accept(int kind) {
        if (lexer.kind != kind) {
            return false;
        }
        lexer.next();
        return true;
    }

    final void expect(int kind) {
        if (!accept(kind)) {
            throw expected(kind);
        }
    }

    /**
     * Expects the closing token of something that began at line {@code opening}. The error names that line if it is
     * another one.
     */
    final void expectClosing(int kind, int opening, int line) {
        if (accept(kind)) {
            return;
        }
        if (line == lexer.line()) {
            throw expected(kind);
        }
        throw lexer.errorHere(
                "'" + Token.text(kind) + "' expected (to close '" + Token.text(opening) + "' at line " + line + ")");
    }

    final LuaError expected(int kind) {
        return lexer.errorHere("'" + Token.text(kind) + "' expected");
    }
}
