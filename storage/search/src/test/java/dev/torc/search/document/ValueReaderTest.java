package dev.torc.search.document;

import static dev.torc.search.document.OneEntry.NOW_MS;
import static dev.torc.search.document.OneEntry.schema;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.torc.search.schema.Field;
import dev.torc.search.schema.FieldType;
import dev.torc.search.schema.Latin1;
import dev.torc.search.schema.Schema;
import dev.torc.search.schema.SearchException;
import dev.torc.search.schema.Vectors;
import dev.torc.values.opaque.OpaqueBytes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ValueReaderTest {
    private static final String FIELDS = " AS t TAG _x AS x TEXT _n AS n NUMERIC _g AS g GEO _v AS v VECTOR FLAT 6"
            + " TYPE FLOAT32 DIM 2 DISTANCE_METRIC L2";
    private static final Schema HASHES = schema("SCHEMA t" + FIELDS.replace(" _", " "));
    private static final Schema JSON = schema("ON JSON SCHEMA $.t" + FIELDS.replace(" _", " $."));

    private final OneEntry entry = new OneEntry();

    @AfterEach
    void close() {
        entry.close();
    }

    private static Field field(Schema schema, String name) {
        return Objects.requireNonNull(schema.field(name));
    }

    private static String hex(String digits) {
        return Latin1.of(HexFormat.of().parseHex(digits));
    }

    @Test
    void anEntryWithTooMuchTextIsNotIndexed() {
        String half = "x".repeat(600_000);

        assertThat(entry.hash("t", half, "other", half).value(HASHES).document().tags(field(HASHES, "t")))
                .containsExactly(half);
        assertThatThrownBy(entry.hash("t", half, "x", half).value(HASHES)::document)
                .hasMessageContaining("too large to index");
        assertThatThrownBy(entry.json("{\"n\":[" + "1,".repeat(200_000) + "1]}").value(JSON)::document)
                .hasMessageContaining("too large to index");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3_000})
    void readsPackedAndLargeHashes(int otherFields) {
        List<String> pairs = new ArrayList<>(
                List.of("t", "A, b", "x", "The Cats", "n", "-0", "g", "13.4, 52.5", "v", hex("0000803f000000c0")));
        IntStream.range(0, otherFields).forEach(i -> pairs.addAll(List.of("" + i, "value")));
        Value value = entry.hash(pairs.toArray(String[]::new)).value(HASHES);
        Document document = value.document();

        assertThat(document.tags(field(HASHES, "t"))).containsExactly("a", "b");
        assertThat(document.words(field(HASHES, "x"))).containsExactly("cats");
        assertThat(Double.doubleToRawLongBits(document.numbers(field(HASHES, "n"))[0]))
                .isZero();
        assertThat(Place.latitude(document.places(field(HASHES, "g"))[0])).isCloseTo(52.5, within(1e-6));
        assertThat(document.vector(field(HASHES, "v"))).containsExactly(1, -2);
        assertThat(value.load("t", 2)).isEqualTo("A, b");
        assertThat(value.load("t".repeat(5_000), 2)).isNull();
        assertThat(value.loadAll(2)).hasSameSizeAs(pairs).containsSequence("x", "The Cats");
    }

    @Test
    void expiredFieldsAreMissing() {
        entry.expiringHash("t", "a", "n", "1");
        Value value = Objects.requireNonNull(entry.open(HASHES, NOW_MS + 1_500));

        assertThat(value.document().has(field(HASHES, "t"))).isFalse();
        assertThat(value.load("t", 2)).isNull();
        assertThat(value.loadAll(2)).containsExactly("n", "1");
        assertThat(entry.open(HASHES, NOW_MS + 2_500)).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "FLOAT32, 0000803f000000c0, -2",
        "FLOAT64, 000000000000f03f00000000000000c0, -2",
        "FLOAT16, 003c00c0, -2",
        "BFLOAT16, 803f00c0, -2",
        "INT8, 01fe, -2",
        "UINT8, 01fe, 254"
    })
    void hashesAndQueriesHaveVectorsOfEachType(String type, String digits, float second) {
        Schema schema = schema("SCHEMA v VECTOR FLAT 6 DIM 2 DISTANCE_METRIC L2 TYPE " + type);
        Field field = field(schema, "v");
        float[] vector = new float[2];

        assertThat(entry.hash("v", hex(digits)).value(schema).vector(field, vector))
                .isTrue();
        assertThat(vector).containsExactly(1, second);
        assertThat(Vectors.decode((FieldType.Vector) field.type(), hex(digits))).containsExactly(1, second);
        assertThat(entry.hash("v", hex(digits + "00")).value(schema).vector(field, vector))
                .isFalse();
    }

    @Test
    void jsonHasVectorsInEveryStoredForm() {
        List<IntFunction<String>> forms = List.of(
                i -> "" + i,
                i -> i + ".25",
                i -> "" + (double) (float) Math.sin(i + 1),
                i -> "" + Math.sin(i + 1),
                i -> i % 700 == 1 ? "0" : "" + Math.sin(i));
        for (int dimensions : new int[] {1, 100, 1_536}) {
            Schema schema = schema(
                    "ON JSON SCHEMA $.a[1].v AS v VECTOR FLAT 6 TYPE FLOAT32 DISTANCE_METRIC L2 DIM " + dimensions);
            for (IntFunction<String> form : forms) {
                List<String> numbers =
                        IntStream.range(0, dimensions).mapToObj(form).toList();
                float[] expected = new float[dimensions];
                float[] found = new float[dimensions];
                for (int i = 0; i < dimensions; i++) {
                    expected[i] = (float) Double.parseDouble(numbers.get(i));
                }
                entry.json("{\"a\":[0,{\"v\":" + numbers + "}]}");
                assertThat(entry.value(schema).vector(field(schema, "v"), found))
                        .isTrue();
                assertThat(found).isEqualTo(expected);
            }
            assertThat(entry.json("{\"a\":1}").value(schema).vector(field(schema, "v"), new float[dimensions]))
                    .isFalse();
        }
    }

    @Test
    void jsonArraysGiveSeveralValuesAndNullsNone() {
        Document document = entry.json("""
                {"t":["A,b",true,null,""],"x":["one two","three"],"n":[1,2.5,null],"g":null,"v":null}""").value(JSON).document();

        assertThat(document.tags(field(JSON, "t"))).containsExactly("a,b", "true");
        assertThat(document.passages(field(JSON, "x"))).containsExactly(List.of("one", "two"), List.of("three"));
        assertThat(document.numbers(field(JSON, "n"))).containsExactly(1, 2.5);
        assertThat(document.places(field(JSON, "g"))).isEmpty();
        assertThat(document.vector(field(JSON, "v"))).isNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "t\":1",
                "x\":true",
                "x\":{}",
                "n\":\"1\"",
                "n\":[[1]]",
                "g\":\"1\"",
                "v\":[1]",
                "v\":[1,\"2\"]",
                "v\":[1,1e300]"
            })
    void wrongValuesKeepADocumentOut(String member) {
        Value value = entry.json("{\"" + member + "}").value(JSON);
        assertThatThrownBy(value::document).hasMessageStartingWith("Invalid value of field `" + member.charAt(0));
    }

    @ParameterizedTest
    @CsvSource({"n,bad", "n,nan", "n,1f", "n,''", "g,'1,89'", "g,'181,0'", "v,short", "v,ÿÿÿÿÿÿÿÿ"})
    void wrongValuesKeepAHashOut(String name, String text) {
        Value value = entry.hash(name, text).value(HASHES);
        assertThatThrownBy(value::document).hasMessageStartingWith("Invalid value of field `" + name);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            $.s    | 2 | a"b
            $.s    | 3 | ["a\\"b"]
            $.a    | 2 | [2.0,1.5,true,null]
            $.a[*] | 2 | 2
            $.a[*] | 3 | [2.0,1.5,true,null]
            $.a[1] | 2 | 1.5
            $.a[2] | 2 | 1
            $.a[3] | 2 |
            $.none | 3 |
            s      | 2 |
            """)
    void loadsWhatAPathFinds(String path, int dialect, @Nullable String expected) {
        Value value = entry.json("{\"s\":\"a\\\"b\",\"a\":[2.0,1.5,true,null]}").value(JSON);
        assertThat(value.load(path, dialect)).isEqualTo(expected);
    }

    @Test
    void loadsAWholeDocument() {
        Value value = entry.json("{\"n\": 1}").value(JSON);
        assertThat(value.loadAll(2)).containsExactly("$", "{\"n\":1}");
        assertThat(value.loadAll(3)).containsExactly("$", "[{\"n\":1}]");
        assertThatThrownBy(() -> value.load("$[", 2)).isInstanceOf(SearchException.class);
    }

    @Test
    void otherTypesAndUnreadableDocumentsHaveNoValue() {
        assertThat(entry.hash("t", "a").open(JSON, NOW_MS)).isNull();
        assertThat(entry.json("{}").open(HASHES, NOW_MS)).isNull();
        assertThat(entry.json("{}", bytes -> bytes.putByte(OpaqueBytes.BODY, 99))
                        .open(JSON, NOW_MS))
                .isNull();
        entry.json("{}", bytes -> bytes.putByte(0, bytes.getByte(0) | OpaqueBytes.INCOMPLETE));
        assertThat(entry.open(JSON, NOW_MS)).isNull();
    }

    @Test
    void aDigestChangesWithItsFieldAlone() {
        List<String> members = List.of(
                "t\":[\"ab\"]",
                "t\":[\"a\",\"b\"]",
                "t\":[]",
                "x\":\"a\"",
                "n\":1",
                "n\":-1",
                "g\":\"1,2\"",
                "g\":\"2,1\"",
                "v\":[1,2]",
                "v\":[2,1]");
        Document empty = entry.json("{}").value(JSON).document();
        Set<Long> seen = new HashSet<>();
        for (String member : members) {
            Document document = entry.json("{\"" + member + "}").value(JSON).document();
            for (Field field : JSON.fields()) {
                boolean isSame = document.digest(field, 7) == empty.digest(field, 7);
                assertThat(isSame).isEqualTo(!member.startsWith(field.name()));
                assertThat(isSame || seen.add(document.digest(field, 7))).isTrue();
            }
        }
    }
}
