package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.server.TorcServer.Surroundings;
import dev.torc.settings.SaveSetting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunningProcessTest {
    /** How the JDK represents a path with characters that the locale does not have. */
    private static final String NO_PATH = "/\ud800.conf";

    @TempDir
    private Path directory;

    @Test
    void infoTellsOfFilesWhoseNamesTheJdkCannotHave() throws IOException {
        Surroundings around = new Surroundings() {
            @Override
            public String configFile() {
                return NO_PATH;
            }
        };
        try (RunningServer server = new RunningServer(directory, around);
                TestClient client = server.connect()) {
            assertThat(client.info("config_file")).isEqualTo("/?.conf");
        }
    }

    @Test
    void aRewrittenFileIsReadByNobodyElseThanBefore() throws IOException {
        Path file = Files.writeString(directory.resolve("torc.conf"), "requirepass \"\"\n");
        Set<PosixFilePermission> own = PosixFilePermissions.fromString("rw-------");
        Files.setPosixFilePermissions(file, own);
        Surroundings around = new Surroundings() {
            @Override
            public String configFile() {
                return file.toString();
            }
        };
        try (RunningServer server = new RunningServer(directory, around);
                TestClient client = server.connect()) {
            assertThat(client.ask("CONFIG REWRITE")).isEqualTo("+OK");
            assertThat(Files.getPosixFilePermissions(file)).isEqualTo(own);
        }
    }

    @Test
    void aFileThatCannotBeRenamedOverIsWrittenInPlace() throws IOException {
        Path file = Files.writeString(directory.resolve("torc.conf"), "# a long line of the old text\n".repeat(9));
        Path inTheWay = directory.resolve("torc.conf." + ProcessHandle.current().pid() + ".tmp");
        Object same = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        for (String text : new String[] {"maxclients 5\n", "maxclients 5\nport 7000\n"}) {
            Files.createDirectory(inTheWay);
            FileRewrite.replace(file, text);
            assertThat(file).hasContent(text);
        }
        assertThat(Files.readAttributes(file, BasicFileAttributes.class).fileKey())
                .isEqualTo(same);
        FileRewrite.replace(file, "port 7001\n");
        assertThat(file).hasContent("port 7001\n");
        assertThat(Files.readAttributes(file, BasicFileAttributes.class).fileKey())
                .isNotEqualTo(same);
    }

    @Test
    void aHugeNumberOfChangesDoesNotTurnNegative() throws IOException {
        try (RunningServer server = new RunningServer(directory, new Surroundings() {});
                TestClient client = server.connect()) {
            assertThat(client.ask("CONFIG SET save \"60 2147483648\"")).isEqualTo("+OK");
            assertThat(server.server().state().settings().persistence.save.value())
                    .containsExactly(new SaveSetting.Point(60, Integer.MAX_VALUE));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRewrittenFileStaysOpenToItsGroupButNotToOthers(boolean isInPlace) throws IOException {
        Path file = Files.writeString(directory.resolve("torc.conf"), "port 7000\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-rw-"));
        if (isInPlace) {
            Files.createDirectory(
                    directory.resolve("torc.conf." + ProcessHandle.current().pid() + ".tmp"));
        }
        FileRewrite.replace(file, "requirepass secret\n");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-rw----"));
    }

    @Test
    @EnabledIfSystemProperty(named = "user.name", matches = "root")
    void aFileThatRootRewritesKeepsItsOwner() throws IOException {
        Path file = Files.writeString(directory.resolve("torc.conf"), "port 7000\n");
        Files.setAttribute(file, "unix:uid", 4321);
        FileRewrite.replace(file, "port 7001\n");
        assertThat(Files.getAttribute(file, "unix:uid")).isEqualTo(4321);
    }
}
