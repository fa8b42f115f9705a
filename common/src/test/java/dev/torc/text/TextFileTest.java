package dev.torc.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {
    private static TextFile read(byte[] bytes) throws IOException {
        return TextFile.read("f", new ByteArrayInputStream(bytes));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void eachWayToSaveGivesTheSameText(String encoding) throws IOException {
        String text = "für 李 \uD83D\uDE00\n".repeat(3_000) + "\nlast";
        for (String end : List.of("\n", "\r\n", "\r")) {
            for (String lastEnd : List.of("", end)) {
                TextFile file =
                        read(("\uFEFF" + text.replace("\n", end) + lastEnd).getBytes(Charset.forName(encoding)));
                assertThat(file.utf8()).isEqualTo(text + "\n");
                assertThat(file.latin1().getBytes(ISO_8859_1)).isEqualTo((text + "\n").getBytes(UTF_8));
                assertThat(file.lines()).hasSize(3_002);
            }
        }
    }

    @Test
    void shortFilesAreRead() throws IOException {
        assertThat(read(new byte[0]).lines()).isEmpty();
        assertThat(read("\uFEFF".getBytes(UTF_8)).latin1()).isEmpty();
        assertThat(read(new byte[] {-1, -2}).latin1()).isEmpty();
        assertThat(read(new byte[] {'a'}).latin1()).isEqualTo("a\n");
    }

    @Test
    void filesThatWereJoinedLoseAllTheirMarks() throws IOException {
        assertThat(read("\uFEFF\uFEFFa\n\uFEFFb\uFEFF\n".getBytes(UTF_8)).utf8())
                .isEqualTo("a\nb\uFEFF\n");
    }

    @Test
    void valuesKeepBytesThatAreNoUtf8() throws IOException {
        String text = "# für\nrequirepass \"\u00FF\u00FE\u0085\r\"\n";
        TextFile file = read(text.getBytes(ISO_8859_1));
        assertThat(file.latin1()).isEqualTo(text);
        assertThatThrownBy(file::utf8).hasMessage("f:1: bytes of another encoding (expected: text in UTF-8)");
    }

    @Test
    void aProgramKeepsItsLineEnds() throws IOException {
        assertThat(read("\uFEFFa\r\nb".getBytes(UTF_8)).bytes()).asString().isEqualTo("a\r\nb");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-32LE"})
    void aMissingByteOrderMarkIsNamed(String encoding) {
        assertThatThrownBy(() ->
                        read("port 1\n".getBytes(Charset.forName(encoding))).latin1())
                .isInstanceOf(UnreadableTextException.class)
                .hasMessage("f:1: a NUL byte (expected: UTF-8, or UTF-16 with a byte order mark)");
    }

    @Test
    void aNulByteIsNamedByItsLine() {
        assertThatThrownBy(() -> read("a\r\n\n\0b".getBytes(UTF_8)).utf8()).hasMessageStartingWith("f:3: a NUL byte");
    }

    @Test
    void damagedUtf16IsRefused() {
        byte[] whole = ("a\n".repeat(10_000) + "b").getBytes(UTF_16);
        assertThatThrownBy(() -> read(Arrays.copyOf(whole, whole.length - 1)))
                .hasMessageStartingWith("f:1: bytes that contradict the byte order mark");
    }

    @Test
    void aPasswordIsTheFirstLineAndNoErrorShowsIt(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("password");
        assertThatThrownBy(() -> TextFile.password(file)).hasMessage("cannot read the password file " + file);
        assertThat(TextFile.password(Files.writeString(file, " sü \r\nnext", UTF_16)))
                .isEqualTo("sü");
        assertThat(TextFile.password(Files.writeString(file, "a\nfür", ISO_8859_1)))
                .isEqualTo("a");
        assertThatThrownBy(() -> TextFile.password(Files.writeString(file, "sécret", ISO_8859_1)))
                .hasMessageStartingWith(file + ":1: ")
                .hasMessageNotContaining("cret");
    }
}
