package dev.torc.search.query;

import dev.torc.search.query.Token.Kind;
import dev.torc.search.schema.Field;
import dev.torc.search.schema.Field.Flag;
import dev.torc.search.schema.FieldType;
import dev.torc.search.schema.Languages;
import dev.torc.search.schema.Latin1;
import dev.torc.search.schema.Schema;
import dev.torc.search.schema.SearchException;
import dev.torc.search.text.Stemmer;
import dev.torc.search.text.Tokenizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Parses the query of FT.SEARCH and FT.AGGREGATE, in one pass.
 *
 * <p>From dialect 2 on, {@code -}, {@code ~} and {@code @field:} take one operand, and an intersection binds more
 * tightly than {@code |}. In dialect 1, a row of plain words binds most tightly, then {@code |}, then {@code @field:},
 * then an intersection; {@code -} and {@code ~} take all up to the next of them.
 *
 * <p>A part that has only stop words is null here, and the parts around it go on without it. The parameter
 * {@code fields} has the text fields in which words are looked for.
 */
public final class QueryParser {
    /** Maximum length in bytes, with the values of parameters except vectors. */
    public static final int LENGTH_MAX = 256 * 1_024;

    /** Maximum number of words, tags, fields and negations. */
    public static final int CLAUSES_MAX = 8_192;

    /** How deep parentheses, negations and fields may lie within each other. */
    public static final int DEPTH_MAX = 128;

    /** Maximum number of words in a phrase. */
    public static final int PHRASE_MAX = 256;

    /** Maximum number of KNN and VECTOR_RANGE clauses. */
    public static final int VECTORS_MAX = 16;

    private final Schema schema;
    private final QueryOptions options;
    private final boolean isFirstDialect;
    private final Lexer lexer;
    private final Clauses clauses;
    private final Stemmer stemmer;
    private int depth;

    private QueryParser(Schema schema, String text, QueryOptions options) {
        this.schema = schema;
        this.options = options;
        this.isFirstDialect = options.dialect() == 1;
        this.lexer = new Lexer(text, options);
        this.clauses = new Clauses(schema, lexer, options.dialect());
        this.stemmer =
                new Stemmer(options.language() == null ? schema.language() : Languages.parse(options.language()));
    }

    /** @throws SearchException if the query is wrong, beyond a limit, or asks for what Torc does not have */
    public static Selection parse(Schema schema, String text, QueryOptions options) {
        return new QueryParser(schema, text, options).selection();
    }

    private Selection selection() {
        List<Field> named = options.inFields();
        List<Field> fields = schema.fields().stream()
                .filter(field -> field.type() instanceof FieldType.Text && !field.has(Flag.NOINDEX))
                .filter(field -> named == null || named.stream().anyMatch(other -> other.number() == field.number()))
                .toList();
        Query filter = lexer.peek().kind() == Kind.END ? null : group(fields);
        Selection.Nearest nearest = null;
        if (!isFirstDialect && lexer.accept("=>")) {
            lexer.expect("[");
            nearest = clauses.nearest();
        }
        lexer.expect(Kind.END);
        return new Selection(
                filter == null ? Query.NONE : Queries.withSlopThroughout(filter, options.slop(), options.isInOrder()),
                nearest);
    }

    /** Reads the whole filter, or what stands in parentheses. */
    private @Nullable Query group(List<Field> fields) {
        if (lexer.accept("*")) {
            clauses.count();
            return Query.ALL;
        } else if (isFirstDialect) {
            return intersection(() -> unionOfOperands(fields), _ -> false);
        }
        return union(() -> intersection(() -> operand(fields), _ -> false));
    }

    private @Nullable Query unionOfOperands(List<Field> fields) {
        return union(() -> operand(fields));
    }

    private @Nullable Query union(Supplier<@Nullable Query> part) {
        List<Query> parts = new ArrayList<>();
        do {
            addUnlessNull(parts, part.get());
        } while (lexer.accept("|"));
        return parts.isEmpty() ? null : Queries.or(parts);
    }

    private @Nullable Query intersection(Supplier<@Nullable Query> part, Predicate<Token> endsAt) {
        List<Query> parts = new ArrayList<>();
        do {
            addUnlessNull(parts, part.get());
        } while (beginsOperand(lexer.peek()) && !endsAt.test(lexer.peek()));
        return parts.isEmpty() ? null : Queries.and(parts);
    }

    private static void addUnlessNull(List<Query> parts, @Nullable Query part) {
        if (part != null) {
            parts.add(part);
        }
    }

    private static boolean beginsOperand(Token token) {
        return token.isTerm()
                || token.kind() == Kind.FIELD
                || token.is("(")
                || token.is("-")
                || token.is("~")
                || token.is("%");
    }

    private @Nullable Query operand(List<Field> fields) {
        if (++depth > DEPTH_MAX) {
            throw new SearchException("ERR query nested too deeply (expected: at most " + DEPTH_MAX + " levels)");
        }
        Query query = bareOperand(fields);
        depth--;
        if (!lexer.isAt("=>", '{')) {
            return query;
        }
        Attributes attributes = new Attributes().read(lexer);
        int slop = attributes.takeInteger("slop", -1, Integer.MAX_VALUE, -1);
        boolean isInOrder = attributes.takeBoolean("inorder", false);
        attributes.finish();
        if (query instanceof Query.Phrase phrase && slop >= 0) {
            return new Query.Phrase(phrase.words(), slop, isInOrder || phrase.isInOrder());
        }
        return query instanceof Query.And and ? Queries.withSlop(and, slop, isInOrder) : query;
    }

    private @Nullable Query bareOperand(List<Field> fields) {
        Token token = lexer.next();
        if (token.kind() == Kind.FIELD) {
            return fieldClause(token, fields);
        } else if (token.kind() == Kind.QUOTATION && !token.isPrefix()) {
            return phrase(token, fields);
        } else if (token.isTerm()) {
            return words(token, fields);
        } else if (token.is("(")) {
            Query query = group(fields);
            lexer.expect(")");
            return query;
        } else if (token.is("-") || token.is("~")) {
            clauses.count();
            Query query = isFirstDialect
                    ? intersection(() -> unionOfOperands(fields), next -> endsReachOf(token, next))
                    : operand(fields);
            // An optional part would only change the ranking.
            return query == null ? null : token.is("-") ? new Query.Not(query) : Query.ALL;
        }
        throw token.is("%") ? fuzzyWord() : lexer.syntaxError(token);
    }

    private static boolean endsReachOf(Token sign, Token next) {
        return next.is("~") || (sign.is("-") && (next.is("-") || next.kind() == Kind.QUOTATION));
    }

    /** Returns the error for what follows a percent sign. */
    private SearchException fuzzyWord() {
        Token token = lexer.next();
        while (token.is("%")) {
            token = lexer.next();
        }
        if (!token.isTerm()) {
            return lexer.syntaxError(token);
        }
        return lexer.peek().is("%")
                ? SearchException.unsupported("fuzzy words (%word%)")
                : lexer.syntaxError(lexer.peek());
    }

    private @Nullable Query fieldClause(Token name, List<Field> fields) {
        List<Token> names = new ArrayList<>(List.of(name));
        while (lexer.accept("|")) {
            names.add(lexer.expect(lexer.peek().kind() == Kind.FIELD ? Kind.FIELD : Kind.WORD));
        }
        if (names.size() == 1 && Lexer.isComparison(lexer.peek())) {
            return clauses.comparison(name, lexer.next());
        }
        lexer.expect(":");
        if (names.size() == 1 && lexer.accept("{")) {
            return clauses.tags(name);
        } else if (names.size() == 1 && lexer.accept("[")) {
            return clauses.brackets(name);
        } else if (names.size() == 1 && lexer.isAt("(", '{')) {
            return clauses.groupOfTags(name);
        }
        boolean[] isNamed = new boolean[schema.fields().size()];
        for (Token each : names) {
            Field field = clauses.field(each, FieldType.Text.class);
            if (field != null) {
                isNamed[field.number()] = true;
            }
        }
        List<Field> narrowed =
                fields.stream().filter(field -> isNamed[field.number()]).toList();
        return isFirstDialect ? unionOfOperands(narrowed) : operand(narrowed);
    }

    private @Nullable Query words(Token first, List<Field> fields) {
        if (!isFirstDialect
                && first.kind() == Kind.WORD
                && first.text().equalsIgnoreCase("ismissing")
                && lexer.accept("(")) {
            return clauses.missing();
        }
        List<Query> words = new ArrayList<>();
        addUnlessNull(words, word(first, fields));
        while (isFirstDialect
                && !first.isPrefix()
                && lexer.peek().kind() == Kind.WORD
                && !lexer.peek().isPrefix()) {
            addUnlessNull(words, word(lexer.next(), fields));
        }
        return words.isEmpty() ? null : Queries.and(words);
    }

    private @Nullable Query word(Token token, List<Field> fields) {
        clauses.count();
        String word = Latin1.lowerCase(lexer.term(token));
        if (word.isEmpty()) {
            return emptyText(fields);
        } else if (!token.isPrefix() && stopWords().contains(word)) {
            return null;
        }
        boolean hasStem = !token.isPrefix()
                && !options.isVerbatim()
                && fields.stream().anyMatch(field -> !field.has(Flag.NOSTEM));
        return new Query.Word(fields, word, hasStem ? stemmer.stem(word) : null, token.isPrefix());
    }

    private Set<String> stopWords() {
        return options.keepsStopWords() ? Set.of() : schema.stopWords();
    }

    private static Query emptyText(List<Field> fields) {
        if (fields.stream().noneMatch(field -> field.has(Flag.INDEXEMPTY))) {
            throw Clauses.needsIndexEmpty();
        }
        return new Query.Word(fields, "", null, false);
    }

    private @Nullable Query phrase(Token quotation, List<Field> fields) {
        if (quotation.text().isEmpty()) {
            clauses.count();
            return emptyText(fields);
        }
        List<Query.Word> words = new ArrayList<>();
        for (String word : Tokenizer.words(quotation.text(), stopWords())) {
            clauses.count();
            words.add(new Query.Word(fields, word, null, false));
        }
        return words.isEmpty() ? null : Queries.phrase(words, 0, true);
    }
}
