package dev.torc.values.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import dev.torc.peers.Large;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.util.HexFormat;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Texts go in and come out: their numbers, strings, errors, limits and sizes. */
class JsonTextTest {
    private final StoredDocument stored = new StoredDocument("null");

    @AfterEach
    void close() {
        stored.close();
    }

    private String reprinted(String json) {
        stored.set(json).document.check();
        return stored.text();
    }

    /** Each line has a text, an arrow and what is expected. */
    private static String[][] table(String lines) {
        return lines.lines().map(line -> line.split(" ?-> ", -1)).toArray(String[][]::new);
    }

    @Test
    void printsAsRedisJsonDoes() {
        for (String[] row : table("""
                [ true , false,null, { } ,[ ], "" ] -> [true,false,null,{},[],""]
                [0,31,32,-1,127,128,-128,-129] -> [0,31,32,-1,127,128,-128,-129]
                [9223372036854775807,-9223372036854775808] -> [9223372036854775807,-9223372036854775808]
                [9223372036854775808,18446744073709551615] -> [9223372036854775808,18446744073709551615]
                [18446744073709551616,-9223372036854775809] -> [1.8446744073709552e19,-9.223372036854776e18]
                [45232446983204764922041,30000000000000000000] -> [4.523244698320477e22,3e19]
                [-0,-0.0,0.000,0e5,1.0,1.50,100.0,1E2,1e+20] -> [-0.0,-0.0,0.0,0.0,1.0,1.5,100.0,100.0,1e20]
                [1e15,1e16,0.00001,0.000001,-1.25e-7] -> [1000000000000000.0,1e16,0.00001,1e-6,-1.25e-7]
                [5e-324,1e-323,1e-999,1.7976931348623157e308] -> [5e-324,1e-323,0.0,1.7976931348623157e308]
                [0.1000000000000000055511151231257827,9007199254740993.0] -> [0.1,9007199254740992.0]
                "\\u00e9\\u20AC\\ud83d\\ude00\\/\\u0041" -> "é€😀/A"
                "\\"\\\\\\b\\f\\n\\r\\t\\u0000\\u001F" -> "\\"\\\\\\b\\f\\n\\r\\t\\u0000\\u001f"
                {"b":1,"a":{"x":1,"x":[2]},"\\u0062":3,"c":4,"b":5} -> {"b":5,"a":{"x":[2]},"c":4}
                """)) {
            assertThat(reprinted(row[0])).isEqualTo(row[1]);
        }
    }

    @Test
    void errorsTellLineAndColumn() {
        for (String[] row : table("""
                -> EOF while parsing a value at line 1 column 0
                x -> expected value at line 1 column 1
                nulx -> expected ident at line 1 column 4
                1,1 -> trailing characters at line 1 column 2
                [1 -> EOF while parsing a list at line 1 column 2
                [1,] -> trailing comma at line 1 column 4
                [,1] -> expected value at line 1 column 2
                [1 2] -> expected `,` or `]` at line 1 column 4
                { -> EOF while parsing an object at line 1 column 1
                {a:1} -> key must be a string at line 1 column 2
                {"a" 1} -> expected `:` at line 1 column 6
                {"a":1] -> expected `,` or `}` at line 1 column 7
                01 -> invalid number at line 1 column 2
                1.e1 -> invalid number at line 1 column 3
                -x -> invalid number at line 1 column 2
                1e999 -> number out of range at line 1 column 5
                "abc -> EOF while parsing a string at line 1 column 4
                "\\x" -> invalid escape at line 1 column 3
                "\\ud800" -> unexpected end of hex escape at line 1 column 8
                "\\udc00" -> lone leading surrogate in hex escape at line 1 column 7
                "\\ud800\\u0041" -> lone leading surrogate in hex escape at line 1 column 13
                """)) {
            assertThatThrownBy(() -> stored.set(row[0])).as(row[0]).hasMessage(row[1]);
        }
        assertThatThrownBy(() -> stored.set("[\n \"\t\"]")).hasMessageEndingWith("a string at line 2 column 3");
    }

    @Test
    void refusesInvalidUtf8() {
        for (String hex : new String[] {"80", "c0af", "c3", "e080af", "eda080", "f08080af", "f4908080", "ff"}) {
            assertThatThrownBy(() -> stored.set(HexFormat.of().parseHex("22" + hex + "22")))
                    .hasMessage("invalid unicode code point at line 1 column 2");
            stored.set("\"\"");
            assertThatThrownBy(() -> stored.document
                            .edit()
                            .append(stored.place(), HexFormat.of().parseHex(hex)))
                    .isInstanceOf(JsonException.class);
        }
    }

    @Test
    void stringsOfEachLengthKeepTheirEscapes() {
        for (int length : IntStream.concat(IntStream.range(0, 100), IntStream.of(2043, 2044, 2045, 65_534, 65_535))
                .toArray()) {
            String string = "\"" + "x".repeat(length) + "\\né\"";
            assertThat(reprinted(string)).isEqualTo(string);
            assertThat(reprinted("{" + string + ":" + string + "}")).isEqualTo("{" + string + ":" + string + "}");
        }
    }

    @Large
    @Test
    void realsAreThoseOfTheJdk() {
        Random random = new Random(1);
        for (int i = 0; i < 50_000; i++) {
            String text = switch (i % 4) {
                case 0 -> Double.toString((float) random.nextGaussian());
                case 1 -> Double.toString(Double.longBitsToDouble(random.nextLong(1L << 52, 0x7FFL << 52)));
                case 2 -> (random.nextLong() >> random.nextInt(64)) + "e" + random.nextInt(-90, 90);
                default -> (random.nextLong(1L << 53, 1L << 54) | 1) + ".0" + random.nextInt(2);
            };
            double expected = Double.parseDouble(text);
            assertThat(stored.set(text).document.real(stored.root())).as(text).isEqualTo(expected);
            assertThat(new BigDecimal(stored.text())).as(text).isEqualByComparingTo(BigDecimal.valueOf(expected));
        }
    }

    @Test
    void numbersAreEqualByTheirExactValue() {
        stored.set(
                "[1,1.0,9007199254740993,9007199254740992.0,18446744073709551615,-1,{\"a\":1,\"b\":2},{\"b\":2.0,\"a\":1}]");
        assertThat(IntStream.of(0, 2, 4, 6)
                        .mapToObj(i -> stored.document.isEqual(
                                stored.place(i).node(),
                                stored.document,
                                stored.place(i + 1).node())))
                .containsExactly(true, false, false, true);
    }

    @Test
    void digestsDifferWhereTextsDo() {
        String[] texts = {
            "1", "1.0", "\"1\"", "[1]", "[[],1]", "[[1]]", "{\"a\":1,\"b\":1}", "{\"b\":1,\"a\":1}", "{}", "[]"
        };
        assertThat(IntStream.range(0, texts.length)
                        .mapToObj(i -> stored.set(texts[i]).document.digest()))
                .doesNotHaveDuplicates();
    }

    @Test
    void layoutBreaksLinesOnlyAroundChildren() {
        Layout layout = new Layout("\t".getBytes(UTF_8), "\n".getBytes(UTF_8), " ".getBytes(UTF_8));
        assertThat(stored.set("{\"a\":[1,{}],\"b\":[]}").text(stored.root(), layout))
                .isEqualTo("{\n\t\"a\": [\n\t\t1,\n\t\t{}\n\t],\n\t\"b\": []\n}");
    }

    @Test
    void depthIsLimitedInTextsAndEdits() {
        String deepest =
                "[".repeat(Document.DEPTH_MAX) + "\"" + "x".repeat(3000) + "\"" + "]".repeat(Document.DEPTH_MAX);
        assertThatThrownBy(() -> stored.set("[".repeat(100_000)))
                .hasMessage("recursion limit exceeded at line 1 column 129");
        assertThat(reprinted(deepest)).isEqualTo(deepest);
        assertThatThrownBy(() -> stored.edit(edits -> edits.insert(stored.place(), 0, stored.document, stored.root())))
                .hasMessageStartingWith("recursion limit exceeded");
    }

    @Large
    @Test
    void sizeIsLimitedInTextsEditsAndPrints() {
        assertThatThrownBy(() -> stored.set('"' + "x".repeat(Document.BYTES_MAX) + '"'))
                .hasMessageStartingWith("document too large");
        stored.set("[\"" + "x".repeat(1 << 20) + "\"" + ",0".repeat(1000) + "]");
        assertThatThrownBy(() -> stored.edit(edits -> IntStream.range(0, 100_000)
                        .forEach(_ -> edits.insert(stored.place(), 0, stored.document, stored.root()))))
                .hasMessageStartingWith("document too large");
        assertThatThrownBy(() -> stored.text(stored.root(), new Layout(new byte[1 << 20], new byte[0], new byte[0])))
                .hasMessageStartingWith("text too long");
        Place root = stored.place();
        assertThatThrownBy(() -> stored.edit(
                        edits -> IntStream.rangeClosed(0, Editor.EDITS_MAX).forEach(_ -> edits.replace(root, true))))
                .hasMessageStartingWith("too many changes");
    }

    @Test
    void usualDocumentsTakeAtMostNineTenthsOfTheirText() {
        Samples.usual().forEach((name, json) -> {
            int text = reprinted(json).length();
            System.out.printf("%s: %d bytes for a text of %d%n", name, stored.value.length(), text);
            assertThat(stored.value.length()).as(name).isLessThanOrEqualTo(text * 9 / 10);
        });
    }

    @Test
    void floatsArePackedWithoutLoss() {
        Random random = new Random(1);
        String json = random.doubles(768)
                .mapToObj(real -> Double.toString(1f + (float) real))
                .collect(joining(",", "[", "]"));
        assertThat(reprinted(json)).isEqualTo(json);
        assertThat(stored.value.length()).isLessThan(768 * Float.BYTES + 150);
    }

    @Test
    void parsingAndPrintingAllocateNothing() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        byte[] json = Samples.usual().get("like objects").getBytes(UTF_8);
        long allocated = 0;
        for (int round = 0; round < 5; round++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            stored.set(json).scratch.truncate(0);
            stored.document.print(stored.root(), stored.scratch);
            allocated = threads.getCurrentThreadAllocatedBytes() - before;
        }
        assertThat(allocated).isZero();
    }

    /** The bytes are those that docs/format/json.md explains. */
    @Test
    void theStoredFormStays() {
        stored.set("{\"a\":[7,-300,1.5,null],\"b\":\"hi\"}");
        assertThat(HexFormat.of().formatHex(stored.value.toArray(0, stored.value.length())))
                .isEqualTo("0801f011020161ef0704c7e1d4fe600feb0162026869");
    }
}
