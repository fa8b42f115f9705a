package dev.torc.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PositionsTest {
    private static final String JOB = "torc-sync 1 old:1 new:2 user%3A*";
    private static final Position REACHED = new Position("8f3a", 1_234, 5);

    @TempDir
    Path directory;

    @Test
    void aRestartedCommandFindsItsPosition() throws IOException {
        Path file = directory.resolve("state");
        Positions first = new Positions(file, JOB);
        assertThat(first.isKnown()).isFalse();
        first.save(Map.of("0", REACHED, "8192", Position.NONE, "9000", REACHED.atLeast()));

        Positions second = new Positions(file, JOB);
        assertThat(second.isKnown()).isTrue();
        assertThat(second.of("0")).isEqualTo(REACHED);
        assertThat(second.of("8192")).isEqualTo(Position.NONE);
        assertThat(second.of("9000")).isEqualTo(REACHED.atLeast()).isNotEqualTo(REACHED);
        assertThatThrownBy(() -> new Positions(file, "torc-sync 1 other:1 new:2 "))
                .hasMessageContaining("another copy");
        second.end();
        assertThat(file).doesNotExist();
    }

    @Test
    void malformedLinesAreReported() throws IOException {
        Path file = directory.resolve("state");
        Files.writeString(file, JOB + "\r\n0 8f3a 1234 5\r\n");
        assertThat(new Positions(file, JOB).of("0")).as("saved by Windows").isEqualTo(REACHED);
        Files.writeString(file, JOB + "\n0 8f3a many 5\n");
        assertThatThrownBy(() -> new Positions(file, JOB)).hasMessageContaining("'0 8f3a many 5' (expected: ");
    }

    @Test
    void withoutAFileNoPositionIsStored() throws IOException {
        Positions none = new Positions(null, JOB);
        none.save(Map.of("0", REACHED));
        none.end();
        assertThat(none.isKnown()).isFalse();
        assertThat(directory).isEmptyDirectory();
    }
}
