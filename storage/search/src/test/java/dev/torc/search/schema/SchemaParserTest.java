package dev.torc.search.schema;

import static dev.torc.search.document.OneEntry.schema;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.torc.peers.Large;
import dev.torc.search.schema.Field.Flag;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchemaParserTest {
    private static final String FULL = "on json PREFIX 2 a: b: LANGUAGE German SCORE 1.0 NOHL STOPWORDS 1 Und SCHEMA"
            + " $.x AS x text NOSTEM WEIGHT 2 SORTABLE UNF $.t TAG CASESENSITIVE SEPARATOR ; INDEXEMPTY $.n NUMERIC"
            + " $.g GEO NOINDEX $.v AS v VECTOR hnsw 14 m 8 DIM 3 INITIAL_CAP 10 type float16 EPSILON 0.5"
            + " DISTANCE_METRIC ip EF_RUNTIME 20 INDEXMISSING";

    @Test
    void readsOptionsInAnyOrderAndCase() {
        Schema schema = schema(FULL);
        FieldType vector =
                new FieldType.Vector(FieldType.Algorithm.HNSW, Element.FLOAT16, 3, Metric.IP, 8, 200, 20, 0.5);

        assertThat(schema.source()).isEqualTo(Schema.Source.JSON);
        assertThat(schema.prefixes()).containsExactly("a:", "b:");
        assertThat(schema.language()).isEqualTo("german");
        assertThat(schema.stopWords()).containsExactly("und");
        assertThat(schema.fields())
                .containsExactly(
                        new Field(0, "$.x", "x", new FieldType.Text(2), Set.of(Flag.NOSTEM, Flag.SORTABLE, Flag.UNF)),
                        new Field(1, "$.t", "$.t", new FieldType.Tag(';'), Set.of(Flag.CASESENSITIVE, Flag.INDEXEMPTY)),
                        new Field(2, "$.n", "$.n", new FieldType.Numeric(), Set.of()),
                        new Field(3, "$.g", "$.g", new FieldType.Geo(), Set.of(Flag.NOINDEX)),
                        new Field(4, "$.v", "v", vector, Set.of(Flag.INDEXMISSING)));
    }

    @Test
    void withoutOptionsAllHashesAreIndexed() {
        Schema schema = schema("SCHEMA t TAG");
        assertThat(schema.source()).isEqualTo(Schema.Source.HASH);
        assertThat(schema.prefixes()).containsExactly("");
        assertThat(schema.stopWords()).hasSize(33);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ON HASH                                   | No schema found
            SCHEMA                                    | Fields arguments are missing
            what SCHEMA t TAG                         | Unknown argument `what`
            PREFIX 9 a SCHEMA t TAG                   | Bad arguments for PREFIX: Expected an argument
            PREFIX x SCHEMA t TAG                     | Bad arguments for PREFIX: Could not convert
            LANGUAGE elvish SCHEMA t TAG              | Invalid language
            SCORE 2 SCHEMA t TAG                      | Invalid score
            SCHEMA t                                  | Field `t` does not have a type
            SCHEMA t SET                              | Invalid field type for field `t`
            SCHEMA t TAG u AS t TEXT                  | Duplicate field in schema - t
            SCHEMA t TAG SEPARATOR ab                 | Tag separator must be a single character
            SCHEMA t TAG NOINDEX INDEXMISSING         | cannot be defined with both
            ON JSON SCHEMA $[ TAG                     | Invalid JSONPath
            SCHEMA v VECTOR FLAT 2 TYPE FLOAT32       | without specifying DIM argument
            SCHEMA v VECTOR FLAT 2 DIM 32769          | (expected: 1 to 32768)
            SCHEMA v VECTOR FLAT 2 M 4                | Bad arguments for algorithm FLAT: M
            SCHEMA v VECTOR HNSW 2 EPSILON inf        | outside acceptable bounds
            FILTER @a>1 SCHEMA t TAG                  | not support FILTER
            TEMPORARY 5 SCHEMA t TAG                  | not support TEMPORARY
            LANGUAGE_FIELD l SCHEMA t TAG             | not support LANGUAGE_FIELD
            LANGUAGE chinese SCHEMA t TAG             | not support LANGUAGE chinese
            SCHEMA t TEXT NOSTEM PHONETIC dm:en       | not support PHONETIC
            SCHEMA s GEOSHAPE                         | not support GEOSHAPE
            SCHEMA v VECTOR SVS-VAMANA 0              | not support SVS-VAMANA
            ON JSON SCHEMA $..v VECTOR FLAT 6 TYPE INT8 DIM 1 DISTANCE_METRIC L2 | several vectors
            """)
    void refuses(String definition, String error) {
        assertThatThrownBy(() -> schema(definition))
                .isInstanceOf(SearchException.class)
                .hasMessageContaining(error);
    }

    private static String fields(int count, String rest) {
        return IntStream.range(0, count).mapToObj(i -> i + rest).collect(Collectors.joining(" ", "SCHEMA ", ""));
    }

    @Test
    void definitionsAreBounded() {
        assertThat(schema(fields(1_024, " TAG")).fields()).hasSize(1_024);
        assertThatThrownBy(() -> schema(fields(1_025, " TAG"))).hasMessage("Schema is limited to 1024 fields");
        assertThatThrownBy(() -> schema(fields(129, " TEXT"))).hasMessage("Schema is limited to 128 TEXT fields");
        assertThatThrownBy(() -> schema(fields(1, "x".repeat(1_024) + " TAG")))
                .hasMessageContaining("argument too long");
        assertThatThrownBy(() -> schema(fields(300, "x".repeat(1_000) + " TAG")))
                .hasMessageContaining("definition too long");
    }

    /** Changes, adds and removes words of a definition that has every kind of option. */
    @Large
    @FuzzTest(maxDuration = "2m")
    void aDefinitionIsRefusedOrGivesItsSchemaAgain(FuzzedDataProvider input) {
        List<String> words = new ArrayList<>(schema(FULL).words());
        while (input.remainingBytes() > 0 && !words.isEmpty()) {
            int at = input.consumeInt(0, words.size() - 1);
            switch (input.consumeInt(0, 2)) {
                case 0 -> words.remove(at);
                case 1 -> words.add(at, input.pickValue(words));
                default -> words.set(at, Latin1.of(input.consumeBytes(input.consumeInt(0, 16))));
            }
        }
        Schema schema;
        try {
            schema = SchemaParser.parse(words);
        } catch (SearchException e) {
            assertThat(e.reply()).doesNotContain("\r", "\n");
            return;
        }
        assertThat(SchemaParser.parse(schema.words())).isEqualTo(schema);
    }
}
