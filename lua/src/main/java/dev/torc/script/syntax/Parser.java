package dev.torc.script.syntax;

import dev.torc.script.syntax.Statement.Block;
import dev.torc.script.syntax.Statement.Branch;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaString;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses a script to a tree. Errors have Lua's texts. */
public final class Parser extends ExpressionParser {
    private static final LuaString HIDDEN = LuaString.of("(for)");
    private static final LuaString SELF = LuaString.of("self");
    private static final LuaString ARG = LuaString.of("arg");

    private int functions;

    private Parser(Lexer lexer, int levels) {
        super(lexer, new Scope(lexer, null, 0, 0, true), levels);
    }

    /**
     * Parses a script.
     *
     * @param chunk its name, which error texts begin with
     * @param levels calls of Java around this one: Lua counts them as levels of the syntax too
     * @param size counts the memory that the script will take
     * @throws LuaError for a wrong one: "chunk:line: problem near 'token'"
     */
    public static FunctionBody parse(String chunk, LuaString source, int levels, CodeSize size) {
        Lexer lexer = new Lexer(chunk, source, size);
        return new Parser(lexer, levels).wholeScript();
    }

    private FunctionBody wholeScript() {
        lexer.next();
        Block block = block();
        if (lexer.kind != Token.EOF) {
            throw expected(Token.EOF);
        }
        return new FunctionBody(0, 0, List.of(), true, null, block, List.of(), scope.slots(), scope.depth);
    }

    @Override
    FunctionBody functionBody(boolean isMethod, int line) {
        Scope outer = scope;
        expect('(');
        List<LuaString> names = new ArrayList<>();
        if (isMethod) {
            names.add(SELF);
        }
        boolean hasVarargs = false;
        if (lexer.kind != ')') {
            do {
                if (lexer.kind == Token.NAME) {
                    names.add(name());
                } else if (accept(Token.DOTS)) {
                    hasVarargs = true;
                } else {
                    throw lexer.errorHere("<name> or '...' expected");
                }
            } while (!hasVarargs && accept(','));
        }
        Scope inner = new Scope(lexer, outer, ++functions, line, hasVarargs);
        scope = inner;
        List<Variable> parameters = declareAll(names);
        Variable argTable = hasVarargs ? declareAll(List.of(ARG)).getFirst() : null;
        expect(')');
        Block block = block();
        expectClosing(Token.END, Token.FUNCTION, line);
        scope = outer;
        return new FunctionBody(
                inner.id,
                line,
                parameters,
                hasVarargs,
                inner.usesVarargs ? null : argTable,
                block,
                inner.upvalues(),
                inner.slots(),
                inner.depth);
    }

    private List<Variable> declareAll(List<LuaString> names) {
        List<Variable> variables = new ArrayList<>();
        for (LuaString name : names) {
            variables.add(scope.declare(name, variables.size()));
        }
        variables.forEach(scope::activate);
        return variables;
    }

    /** Parses statements up to the end of their block. Variables that they declare end there. */
    private Block block() {
        int mark = scope.mark();
        Block block = openBlock();
        scope.leave(mark);
        return block;
    }

    /** Parses statements up to the end of their block, but keeps their variables visible. */
    private Block openBlock() {
        enterLevel();
        scope.blocks++;
        List<Statement> statements = new ArrayList<>();
        boolean ended = false;
        while (!ended && !endsBlock()) {
            Statement statement = statement();
            statements.add(statement);
            ended = statement instanceof Statement.Return || statement instanceof Statement.Break;
            accept(';');
        }
        scope.depth = Math.max(scope.depth, scope.blocks);
        scope.blocks--;
        leaveLevel();
        return new Block(statements);
    }

    private boolean endsBlock() {
        return switch (lexer.kind) {
            case Token.ELSE, Token.ELSEIF, Token.END, Token.UNTIL, Token.EOF -> true;
            default -> false;
        };
    }

    private Statement statement() {
        int line = lexer.line();
        return switch (lexer.kind) {
            case Token.IF -> ifStatement(line);
            case Token.WHILE -> whileStatement(line);
            case Token.DO -> {
                lexer.next();
                Block body = block();
                expectClosing(Token.END, Token.DO, line);
                yield body;
            }
            case Token.FOR -> forStatement(line);
            case Token.REPEAT -> repeat(line);
            case Token.FUNCTION -> functionStatement(line);
            case Token.LOCAL -> {
                lexer.next();
                yield accept(Token.FUNCTION) ? localFunction() : declaration();
            }
            case Token.RETURN -> {
                lexer.next();
                yield new Statement.Return(endsBlock() || lexer.kind == ';' ? List.of() : expressions());
            }
            case Token.BREAK -> {
                lexer.next();
                if (scope.loops == 0) {
                    throw lexer.errorHere("no loop to break");
                }
                yield new Statement.Break();
            }
            default -> callOrAssignment();
        };
    }

    private Statement whileStatement(int line) {
        lexer.next();
        Expression condition = expression();
        expect(Token.DO);
        Block body = loopBody();
        expectClosing(Token.END, Token.WHILE, line);
        return new Statement.While(condition, body);
    }

    private Block loopBody() {
        scope.loops++;
        Block body = block();
        scope.loops--;
        return body;
    }

    private Statement ifStatement(int line) {
        List<Branch> branches = new ArrayList<>();
        do {
            lexer.next();
            Expression condition = expression();
            expect(Token.THEN);
            branches.add(new Branch(condition, block()));
        } while (lexer.kind == Token.ELSEIF);
        Block otherwise = accept(Token.ELSE) ? block() : null;
        expectClosing(Token.END, Token.IF, line);
        return new Statement.If(branches, otherwise);
    }

    private Statement forStatement(int line) {
        int mark = scope.mark();
        lexer.next();
        LuaString first = name();
        Statement loop = switch (lexer.kind) {
            case '=' -> numericFor(first);
            case ',', Token.IN -> genericFor(first);
            default -> throw lexer.errorHere("'=' or 'in' expected");
        };
        expectClosing(Token.END, Token.FOR, line);
        scope.leave(mark);
        return loop;
    }

    /**
     * Declares the three unnamed variables in which Lua keeps the state of a loop. They count towards the limit of
     * variables.
     */
    private List<Variable> declareHidden() {
        List<Variable> hidden = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            hidden.add(scope.declare(HIDDEN, i));
        }
        return hidden;
    }

    private Statement numericFor(LuaString name) {
        List<Variable> hidden = declareHidden();
        Variable variable = scope.declare(name, hidden.size());
        lexer.next();
        Expression start = expression();
        expect(',');
        Expression limit = expression();
        Expression step = accept(',') ? expression() : null;
        hidden.forEach(scope::activate);
        expect(Token.DO);
        int line = lexer.lastLine;
        scope.activate(variable);
        return new Statement.NumericFor(variable, start, limit, step, loopBody(), line);
    }

    private Statement genericFor(LuaString first) {
        List<Variable> hidden = declareHidden();
        List<Variable> names = new ArrayList<>();
        names.add(scope.declare(first, hidden.size()));
        while (accept(',')) {
            names.add(scope.declare(name(), hidden.size() + names.size()));
        }
        expect(Token.IN);
        int line = lexer.line();
        List<Expression> values = expressions();
        hidden.forEach(scope::activate);
        expect(Token.DO);
        names.forEach(scope::activate);
        return new Statement.GenericFor(names, values, loopBody(), line);
    }

    private Statement repeat(int line) {
        int mark = scope.mark();
        lexer.next();
        scope.loops++;
        Block body = openBlock();
        scope.loops--;
        expectClosing(Token.UNTIL, Token.REPEAT, line);
        Expression condition = expression();
        scope.leave(mark);
        return new Statement.Repeat(body, condition);
    }

    private Statement functionStatement(int line) {
        lexer.next();
        Expression target = variable(name());
        boolean isMethod = false;
        while (!isMethod && (lexer.kind == '.' || lexer.kind == ':')) {
            isMethod = lexer.kind == ':';
            lexer.next();
            LuaString field = name();
            target = new Expression.Index(target, new Expression.Constant(field), lexer.lastLine);
        }
        noteAssigned(target);
        FunctionBody body = functionBody(isMethod, line);
        return new Statement.Assignment(List.of(target), List.of(new Expression.Function(body)), line);
    }

    private Statement localFunction() {
        Variable variable = scope.declare(name(), 0);
        scope.activate(variable);
        return new Statement.LocalFunction(variable, functionBody(false, lexer.line()));
    }

    private Statement declaration() {
        List<Variable> names = new ArrayList<>();
        do {
            names.add(scope.declare(name(), names.size()));
        } while (accept(','));
        List<Expression> values = accept('=') ? expressions() : List.of();
        names.forEach(scope::activate);
        return new Statement.Declaration(names, values);
    }

    private Statement callOrAssignment() {
        Expression first = suffixed();
        noteHeight();
        if (first instanceof Expression.Call || first instanceof Expression.MethodCall) {
            return new Statement.CallStatement(first);
        }
        List<Expression> targets = new ArrayList<>();
        addTarget(targets, first);
        while (accept(',')) {
            Expression next = suffixed();
            noteHeight();
            scope.checkLimit(targets.size(), levelsLeft(), "variables in assignment");
            addTarget(targets, next);
        }
        expect('=');
        List<Expression> values = expressions();
        return new Statement.Assignment(targets, values, lexer.lastLine);
    }

    private void addTarget(List<Expression> targets, Expression target) {
        switch (target) {
            case Expression.Local local -> noteAssigned(local);
            case Expression.Global global -> {}
            case Expression.Index index -> {}
            default -> throw lexer.errorHere("syntax error");
        }
        targets.add(target);
    }

    private static void noteAssigned(@Nullable Expression target) {
        if (target instanceof Expression.Local local) {
            local.variable().assign();
        }
    }
}
