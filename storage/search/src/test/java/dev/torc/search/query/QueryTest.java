package dev.torc.search.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.torc.peers.Large;
import dev.torc.search.document.Document;
import dev.torc.search.document.OneEntry;
import dev.torc.search.schema.Deadline;
import dev.torc.search.schema.Field;
import dev.torc.search.schema.Latin1;
import dev.torc.search.schema.Schema;
import dev.torc.search.schema.SearchException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each query is parsed and held against four documents. A result is the numbers of those that match. */
class QueryTest {
    private static final Schema SCHEMA = OneEntry.schema("ON JSON SCHEMA $.x AS x TEXT $.y AS y TEXT NOSTEM INDEXEMPTY"
            + " $.t AS t TAG INDEXEMPTY INDEXMISSING $.t AS meta.case TAG CASESENSITIVE $.n AS n NUMERIC $.g AS g GEO"
            + " $.n AS hidden NUMERIC NOINDEX $.v AS v VECTOR HNSW 6 TYPE INT8 DIM 2 DISTANCE_METRIC L2");
    private static final List<Document> DOCUMENTS = documents("""
            {"x":"red foxes jump over the dog","y":"running","t":"Red Wine","n":-1,"g":"13.40,52.52","v":[0,0]}
            {"x":"dog runs, red","y":"e\\\\-mail","t":["a-b","c}d"],"n":0,"g":"13.06,52.39","v":[1,1]}
            {"x":["blue fox","jump"],"y":"","t":"","n":[0.5,7],"v":[3,4]}
            {"x":"Ärger 42","y":"red"}""");
    private static final Map<String, String> PARAMS =
            Map.of("w", "Foxes", "tag", "c}d", "one", "1", "open", "(0", "vec", "\0\0", "long", "x".repeat(100_000));

    private static List<Document> documents(String lines) {
        try (OneEntry entry = new OneEntry()) {
            return lines.lines()
                    .map(json -> entry.json(Latin1.encode(json)).value(SCHEMA).document())
                    .toList();
        }
    }

    private static QueryOptions dialect(int dialect) {
        return new QueryOptions(PARAMS, dialect, false, false, null, -1, false, null);
    }

    private static Selection parse(String query) {
        return QueryParser.parse(SCHEMA, Latin1.encode(query), dialect(2));
    }

    private static String find(String query, QueryOptions options) {
        return find(QueryParser.parse(SCHEMA, Latin1.encode(query), options).filter());
    }

    private static String find(Query query) {
        Matcher matcher = new Matcher(SCHEMA, Deadline.never());
        return IntStream.range(0, DOCUMENTS.size())
                .filter(i -> matcher.matches(query, DOCUMENTS.get(i)))
                .mapToObj(String::valueOf)
                .collect(Collectors.joining("", "[", "]"));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " -> ", quoteCharacter = '`', textBlock = """
            *                              -> [0123]
            (*) (@n:[0 0])                 -> [1]
            RED                            -> [013]
            äRGER 42                       -> [3]
            fox                            -> [02]
            running                        -> [01]
            @y:run                         -> []
            ru*                            -> [01]
            the red                        -> [013]
            the                            -> []
            @x:(a) @n:[0 0]                -> [1]
            red<dog                        -> [01]
            red.dog                        -> [01]
            e\\-mail                       -> [1]
            red-dog                        -> [3]
            red ~blue                      -> [013]
            @x|y:red                       -> [013]
            @x:(blue | dog)                -> [012]
            "red foxes"                    -> [0]
            "red fox"                      -> []
            "over the dog"                 -> [0]
            "fox jump"                     -> []
            @y:""                          -> [2]
            (red dog)=>{$slop: 1}          -> [1]
            (red dog)=>{$slop:3;}          -> [01]
            (red dog) => {$inorder: true}  -> [0]
            (red jump)=>{$slop:0; $inorder:true; $weight:0.5} -> []
            (red jump)=>{$slop:1; $inorder:true} -> [0]
            @t:{ red   WINE }              -> [0]
            @t:{red\\ wine | a\\-b}        -> [01]
            @t:{c\\}d}                     -> [1]
            @t:{"a-b"}                     -> [1]
            @t:{re*}                       -> [0]
            @t:{red}                       -> []
            @t:{""}                        -> [2]
            @meta.case:{red wine}          -> []
            @meta.case:({Red Wine}|{a\\-b}) -> [01]
            -@t:{a\\-b}                    -> [023]
            @n:[-inf +inf]                 -> [012]
            @n:[(-1 (0.5]                  -> [1]
            @n:[.5 1.0E0]                  -> [2]
            @n:[-0 -0]                     -> [1]
            @n:[1 6]                       -> []
            @n:[(inf inf]                  -> []
            @n:[7 0]                       -> []
            @hidden:[0 0]                  -> []
            @g:[13.4 52.5 5 km]            -> [0]
            @g:[13.4 52.5 20 MI]           -> [01]
            """)
    void allDialectsAgree(String query, String expected) {
        for (int dialect = 1; dialect <= 4; dialect++) {
            assertThat(find(query, dialect(dialect))).as("dialect " + dialect).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " -> ", textBlock = """
            -red dog                    -> [23]  -> []
            -red -blue                  -> []    -> []
            ~blue dog                   -> [0123] -> [01]
            @y:red 42                   -> []    -> [3]
            @y:red|blue                 -> [3]   -> [23]
            dog (red) | blue            -> [01]  -> [012]
            @n:[0 0] @t:{a\\-b} | blue  -> [1]   -> [12]
            """)
    void theFirstDialectBindsDifferently(String query, String first, String second) {
        assertThat(find(query, dialect(1))).isEqualTo(first);
        assertThat(find(query, dialect(2))).isEqualTo(second);
    }

    @Test
    void inTheFirstDialectAnUnknownFieldMatchesNothing() {
        assertThat(find("(@no:{a}) | (@no:[1 2]) | (@no:red) | (@n:{a})", dialect(1)))
                .isEqualTo("[]");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " -> ", quoteCharacter = '`', textBlock = """
            $w                          -> [02]
            'red foxes'                 -> [0]
            red'dog                     -> [01]
            @t:{$tag}                   -> [1]
            @n:[-$one ($one]            -> [012]
            @n:[$open inf]              -> [2]
            @n:[7]                      -> [2]
            @n==0                       -> [1]
            @n!=0                       -> [02]
            @n<0 | @n > $one            -> [02]
            (@n>=0) (@n<=0)             -> [1]
            ismissing(@t)               -> [3]
            @v:[VECTOR_RANGE 2 $vec]    -> [01]
            -@v:[vector_range $one $vec] red -> [13]
            """)
    void laterDialectsHaveMore(String query, String expected) {
        assertThat(find(query, dialect(2))).isEqualTo(expected);
    }

    @Test
    void optionsChangeWhatWordsMatch() {
        List<Field> y = List.of(SCHEMA.fields().get(1));
        assertThat(find("fox", new QueryOptions(PARAMS, 2, true, false, null, -1, false, null)))
                .isEqualTo("[2]");
        assertThat(find("the red", new QueryOptions(PARAMS, 2, false, true, null, -1, false, null)))
                .isEqualTo("[]");
        assertThat(find("red", new QueryOptions(PARAMS, 2, false, false, y, -1, false, null)))
                .isEqualTo("[3]");
        assertThat(find("red dog | blue", new QueryOptions(PARAMS, 2, false, false, null, 1, false, null)))
                .isEqualTo("[12]");
        assertThat(find("dog red", new QueryOptions(PARAMS, 2, false, false, null, -1, true, null)))
                .isEqualTo("[1]");
        assertThat(find("reden", new QueryOptions(PARAMS, 2, false, false, null, -1, false, "german")))
                .isEqualTo("[01]");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " -> ", textBlock = """
            *=>[KNN 3 @v $vec]                                   -> [0123] 3 10 __v_score
            (*) => [ knn $one @v $vec AS d ]                     -> [0123] 1 10 d
            red @n:[0 1]=>[KNN 0 @v $vec EF_RUNTIME $one AS d]   -> [1] 0 1 d
            @n<0=>[KNN 2 @v $vec HYBRID_POLICY ADHOC_BF]=>{$EF_RUNTIME: 50; $yield_distance_as: D} -> [0] 2 50 D
            """)
    void readsKnnClauses(String query, String expected) {
        Selection selection = parse(query);
        Selection.Nearest nearest = Objects.requireNonNull(selection.nearest());
        assertThat(find(selection.filter()) + " " + nearest.count() + " " + nearest.breadth() + " " + nearest.alias())
                .isEqualTo(expected);
    }

    @Test
    void aVectorRangeHasAttributes() {
        Query.Near near = (Query.Near) parse("@v:[VECTOR_RANGE 0.2 $vec]=>{$YIELD_DISTANCE_AS: d; $EPSILON: 0.5}")
                .filter();
        assertThat(near.radius() + " " + near.epsilon() + " " + near.alias()).isEqualTo("0.2 0.5 d");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " -> ", quoteCharacter = '~', textBlock = """
            red;dog                     -> Syntax error at offset 3 near red
            (red                        -> Syntax error at offset 4 near red
            @t:{a-b}                    -> Syntax error at offset 5 near a
            @t:{}                       -> Syntax error at offset 4 near t
            @n:[1 x]                    -> Syntax error at offset 6 near x
            red"dog                     -> Syntax error
            it's red it's               -> Syntax error at offset 2 near it
            ten%off                     -> Syntax error
            red *                       -> Syntax error
            @no:{a}                     -> Unknown field at offset 0 near no
            @n:{a}                      -> Expected a TAG field
            $none                       -> No such parameter `none`
            @n:[$w 1]                   -> Invalid numeric value (Foxes) for parameter `w`
            @x:""                       -> INDEXEMPTY
            ismissing(@n)               -> INDEXMISSING
            @g:[0 0 1 yard]             -> Invalid GeoFilter unit
            @g:[0 90 1 m]               -> Invalid GeoFilter lat/lon
            red=>{$colour: 1}           -> Invalid attribute colour
            red=>{$slop: x}             -> Invalid value (x) for `slop`
            *=>[KNN -1 @v $vec]         -> Syntax error
            *=>[KNN 1000001 @v $vec]    -> K parameter is too large
            *=>[KNN 1 @v $one]          -> blob size (1) does not match index's expected size (2)
            *=>[KNN 1 @v $vec AS n]     -> Property `n` already exists in schema
            @v:[VECTOR_RANGE -1 $vec]   -> negative radius
            %%red%%                     -> not support fuzzy words
            *ed                         -> not support suffix and infix patterns
            @t:{*ed*}                   -> not support suffix and infix patterns
            w'r?d'                      -> not support wildcard patterns
            @g:[WITHIN $w]              -> not support GEOSHAPE
            (red (dog|fox))=>{$slop: 1} -> not support SLOP and INORDER between groups
            """)
    void refuses(String query, String error) {
        assertThatThrownBy(() -> parse(query))
                .isInstanceOf(SearchException.class)
                .hasMessageContaining(error);
    }

    @Test
    void aBackslashKeepsAnySeparatorInATag() {
        for (char separator : "\t\n \"'\\|{}$@*".toCharArray()) {
            Query.Tag tag = (Query.Tag) parse("@t:{ a\\" + separator + "b }").filter();
            assertThat(tag.tag()).isEqualTo("a" + separator + "b");
        }
    }

    @Test
    void queriesAreBounded() {
        assertThatThrownBy(() -> parse("x".repeat(300_000))).hasMessageContaining("query too long");
        assertThatThrownBy(() -> parse("$long $long $long")).hasMessageContaining("query too long");
        assertThatThrownBy(() -> parse("@t:{" + "a|".repeat(9_000) + "a}")).hasMessageContaining("too many clauses");
        assertThatThrownBy(() -> parse("(*)".repeat(9_000))).hasMessageContaining("too many clauses");
        assertThatThrownBy(() -> parse('"' + "x ".repeat(257) + '"')).hasMessageContaining("phrase too long");
        assertThatThrownBy(() -> parse("@v:[VECTOR_RANGE 1 $vec]".repeat(17))).hasMessageContaining("too many vectors");
        for (String opening : List.of("(", "-", "@x:")) {
            assertThatThrownBy(() -> parse(opening.repeat(10_000))).hasMessageContaining("nested too deeply");
        }
    }

    @Large
    @FuzzTest(maxDuration = "2m")
    void aQueryIsRefusedOrCanBeMatched(byte[] text) {
        for (int dialect = 1; dialect <= 2; dialect++) {
            Query query;
            try {
                query = QueryParser.parse(SCHEMA, Latin1.of(text), dialect(dialect))
                        .filter();
            } catch (SearchException e) {
                assertThat(e.reply()).doesNotContain("\r", "\n").hasSizeLessThan(500);
                continue;
            }
            assertThat(find(Queries.or(List.of(query, new Query.Not(query))))).isEqualTo("[0123]");
        }
    }
}
