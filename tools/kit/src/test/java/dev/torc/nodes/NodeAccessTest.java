package dev.torc.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeAccessTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void noEditorChangesAPassword(String encoding, @TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("password"), "\uFEFFsü\r\n", Charset.forName(encoding));
        assertThat(NodeAccess.of(file, null, null, true).password()).isEqualTo("sü");
    }
}
