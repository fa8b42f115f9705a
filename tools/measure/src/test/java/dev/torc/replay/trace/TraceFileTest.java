package dev.torc.replay.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.replay.workload.Operation;
import dev.torc.replay.workload.TraceRequest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TraceFileTest {
    @TempDir
    private Path directory = Path.of("");

    private Path file(byte[] bytes) throws IOException {
        return Files.write(directory.resolve("t.trace"), bytes);
    }

    private Path file(String text) throws IOException {
        return file(text.getBytes(StandardCharsets.UTF_8));
    }

    private static List<TraceRequest> readAll(Path path) throws IOException {
        return readAll(path, null, null);
    }

    private static List<TraceRequest> readAll(Path path, @Nullable TraceFormat format, @Nullable String columns)
            throws IOException {
        try (TraceFile trace = TraceFile.open(path, format, columns == null ? null : CsvColumns.parse(columns))) {
            List<TraceRequest> all = readAll(trace);
            assertThat(trace.fraction()).isEqualTo(Files.size(path) == 0 ? 0 : 1);
            return all;
        }
    }

    private static List<TraceRequest> readAll(TraceFile trace) throws IOException {
        List<TraceRequest> all = new ArrayList<>();
        for (TraceRequest request = trace.next(); request != null; request = trace.next()) {
            all.add(request);
        }
        assertThat(trace.next()).isNull();
        return all;
    }

    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return bytes.toByteArray();
    }

    @Test
    void plainTextIsRead() throws IOException {
        assertThat(readAll(file("1 100 0\nabc:é 0 60\r\n\n  3\t7   5  ")))
                .containsExactly(
                        TraceRequest.fetch("1", 100, 0),
                        TraceRequest.fetch("abc:Ã©", 0, 60),
                        TraceRequest.fetch("3", 7, 5));
    }

    @Test
    void gzipIsToldByItsBytesNotItsName() throws IOException {
        StringBuilder text = new StringBuilder();
        List<TraceRequest> expected = new ArrayList<>();
        for (int i = 0; i < 50_000; i++) {
            text.append(i).append(' ').append(i % 977).append(" 0\n");
            expected.add(TraceRequest.fetch(Integer.toString(i), i % 977, 0));
        }
        assertThat(readAll(file(gzip(text.toString())))).isEqualTo(expected);
    }

    @Test
    void emptyFilesHaveNoRequests() throws IOException {
        assertThat(readAll(file(""))).isEmpty();
        assertThat(readAll(file("\n\n"))).isEmpty();
        assertThat(readAll(file(gzip("")))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "1 100      | 2 words",
                "1          | 1 word (",
                "1 x 0      | size 'x'",
                "1 -1 0     | size '-1'",
                "1 1e3 0    | size '1e3'",
                "1 99999999999 0 | size '99999999999'",
                "1 100 -5   | ttl '-5'",
                "1 100 0 9  | 4 words"
            })
    void malformedLinesAreNamedWithFileAndNumber(String line, String what) throws IOException {
        Path path = file("1 100 0\n\n2 100 0\n" + line + "\n5 100 0\n");
        assertThatThrownBy(() -> readAll(path))
                .isInstanceOf(TraceFormatException.class)
                .hasMessageStartingWith(path + ":4: " + what)
                .hasMessageContaining("(expected: ");
    }

    @Test
    void damagedGzipIsToldAsSuch() throws IOException {
        byte[] whole = gzip("1 100 0\n".repeat(1000));
        Path cut = file(Arrays.copyOf(whole, whole.length - 12));
        assertThatThrownBy(() -> readAll(cut)).hasMessageContaining("damaged gzip data");
        Path headOnly = file(Arrays.copyOf(whole, 5));
        assertThatThrownBy(() -> readAll(headOnly)).hasMessageContaining("damaged gzip data");
    }

    @Test
    void aMissingFileIsNamed() {
        Path missing = directory.resolve("none");
        assertThatThrownBy(() -> readAll(missing)).hasMessage(missing + ": no readable file");
    }

    @Test
    void anEndlessLineDoesNotFillTheMemory() throws IOException {
        Path path = file("x".repeat(3_000_000) + " 1 0");
        assertThatThrownBy(() -> readAll(path)).hasMessageContaining(":1: a long line");
        Path longKey = file("1 1 0\n" + "x".repeat(20_000) + " 1 0");
        assertThatThrownBy(() -> readAll(longKey)).hasMessageContaining(":2: a key of 20000 bytes");
    }

    @Test
    void twittersTracesAreKnownByTheirFirstLine() throws IOException {
        assertThat(readAll(file("""
                        0,nz:u:a,10,200,1,get,0
                        0,a,b,c,10,0,1,gets,0
                        1,nz:u:a,10,300,17,set,3600
                        1,n,10,8,17,incr,0
                        2,nz:u:a,10,0,17,delete,0
                        """)))
                .containsExactly(
                        TraceRequest.fetch("nz:u:a", 200, 0),
                        new TraceRequest(Operation.GET, "a,b,c", 0, 0),
                        new TraceRequest(Operation.SET, "nz:u:a", 300, 3600),
                        new TraceRequest(Operation.GET, "n", 8, 0),
                        new TraceRequest(Operation.DELETE, "nz:u:a", 0, 0));
        Path path = file("0,a,10,200,1,get,0\n0,a,10,200,1,flush,0\n");
        assertThatThrownBy(() -> readAll(path)).hasMessageContaining(":2: operation 'flush' (expected: get,");
        Path cut = file("0,a,10,200,1,get,0\n0,a,10,2");
        assertThatThrownBy(() -> readAll(cut)).hasMessageContaining(":2: too few columns (expected: 7:");
    }

    @Test
    void arcsTracesAreKnownByTheirFirstLine() throws IOException {
        assertThat(readAll(file("110765 64 0 0\n110829 1 0 1\n")))
                .containsExactly(TraceRequest.fetch("110765", 32_768, 0), TraceRequest.fetch("110829", 512, 0));
        Path path = file("1 2 0 0\n\n1 two 0 1\n");
        assertThatThrownBy(() -> readAll(path)).hasMessageContaining(":3: number of blocks 'two' (expected: ");
    }

    @Test
    void columnsDelimiterAndHeadOfACsvTraceMayVary() throws IOException {
        List<TraceRequest> expected = List.of(TraceRequest.fetch("a", 5, 0), TraceRequest.fetch("b", 7, 0));
        assertThat(readAll(file("1,a,5\n2,b,7\n"))).isEqualTo(expected);
        assertThat(readAll(file("time, object, bytes\r\n1, a, 5\r\n2, b, 7\r\n")))
                .isEqualTo(expected);
        assertThat(readAll(file("op\tsize\tkey\nr\t5\ta\nr\t7\tb\n"), null, "key=3,size=2"))
                .isEqualTo(expected);
        assertThat(readAll(file("a|60\nb|0\n"), null, "key=1,ttl=2"))
                .containsExactly(TraceRequest.fetch("a", 0, 60), TraceRequest.fetch("b", 0, 0));
        Path path = file("1,a,5\n2,b\n");
        assertThatThrownBy(() -> readAll(path)).hasMessageContaining(":2: 2 columns (expected: size in column 3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "key,size,ttl\na,5,60\n",
                "ttl,Size,KEY\r\n60,5,a\r\n",
                "time;key;value_size;ttl\n1;a;5;60\n",
                "\"Key\"\t\"Size\"\t\"TTL\"\n\"a\"\t\"5\"\t\"60\"\n",
                "\u00EF\u00BB\u00BFkey, size, ttl\na, 5, 60\n",
                "key size ttl\na 5 60\n",
                "sep=;\nkey;size;ttl\na;5;60\n"
            })
    void theHeaderOfACsvTraceSaysWhatIsWhere(String text) throws IOException {
        assertThat(readAll(file(text))).containsExactly(TraceRequest.fetch("a", 5, 60));
    }

    @Test
    void readsWhatSpreadsheetsExport() throws IOException {
        assertThat(readAll(file("key;size\ra;1200.0\r;\rb;5\r")))
                .containsExactly(TraceRequest.fetch("a", 1200, 0), TraceRequest.fetch("b", 5, 0));
        assertThatThrownBy(() -> readAll(file("key;size\r\na;1.000\r\n"))).hasMessageContaining(":2: size '1.000'");
        assertThatThrownBy(() -> readAll(file("Schlüssel;Größe\n"))).hasMessageContaining("Schlüssel, Größe");
    }

    @Test
    void aKeyInQuotesMayHoldTheDelimiter() throws IOException {
        assertThat(readAll(file("key,size\n\"a,\"\"b\"\"\",5\n"))).containsExactly(TraceRequest.fetch("a,\"b\"", 5, 0));
    }

    @Test
    void refusesACsvTraceThatDoesNotSayWhichColumnIsTheKey() throws IOException {
        Path unnamed = file("colour,weight\nred,5\n");
        assertThatThrownBy(() -> readAll(unnamed)).hasMessageContaining(":1: a header with the names colour, weight");
        Path twice = file("key,Key,size\na,b,5\n");
        assertThatThrownBy(() -> readAll(twice)).hasMessageContaining("one column 'key'");
        Path noTime = file("a,100,60\n");
        assertThatThrownBy(() -> readAll(noTime)).hasMessageContaining("'a' in the first column");
    }

    @Test
    void aGivenFormatWinsOverTheFirstLine() throws IOException {
        // A Twitter trace is a CSV trace too: here all of its requests count as reads.
        assertThat(readAll(file("0,a,10,200,1,set,60\n"), TraceFormat.CSV, "key=2,size=4"))
                .containsExactly(TraceRequest.fetch("a", 200, 0));
        assertThat(TraceFormat.parse("Arc")).isEqualTo(TraceFormat.ARC);
        assertThatThrownBy(() -> TraceFormat.parse("lis")).hasMessageStartingWith("format 'lis' (expected: ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "size=1", "key", "key=0", "key=x", "key=1,colour=2", "key=1001", "key=1,,"})
    void wrongColumnsAreRefused(String text) {
        assertThatThrownBy(() -> CsvColumns.parse(text)).hasMessageStartingWith("columns '" + text + "' (expected: ");
    }

    @Test
    void pipesAreReadAndOfUnknownLength() throws IOException {
        TraceLines lines = new TraceLines("standard input", new ByteArrayInputStream(gzip("1 2 3\n4 5 6")), 0);
        try (TraceFile trace = new TraceFile(lines, null, CsvColumns.parse(CsvColumns.DEFAULT))) {
            assertThat(readAll(trace)).containsExactly(TraceRequest.fetch("1", 2, 3), TraceRequest.fetch("4", 5, 6));
            assertThat(trace.fraction()).isZero();
        }
    }

    @Test
    void zstdDataIsRefusedWithTheWayToReadIt() throws IOException {
        Path path = file(new byte[] {0x28, (byte) 0xb5, 0x2f, (byte) 0xfd, 0, 0});
        assertThatThrownBy(() -> readAll(path)).hasMessageContaining("zstd -dc");
    }

    @Test
    void utf16WithoutItsMarkOrCutShortIsRefused() {
        assertThatThrownBy(() -> readAll(file("a\nb\n".getBytes("UTF-16LE")))).hasMessageContaining("a NUL byte");
        assertThatThrownBy(() -> readAll(file(new byte[] {-1, -2, 'a', 0, 'b'})))
                .hasMessageContaining("contradict the byte order mark");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void noEditorChangesTheKeys(String encoding) throws IOException {
        List<TraceRequest> plain = readAll(file("für 1 0\nb 2 0\n"));
        assertThat(readAll(file("\uFEFFfür 1 0\r\nb 2 0".getBytes(encoding))))
                .usingRecursiveComparison()
                .isEqualTo(plain);
    }
}
