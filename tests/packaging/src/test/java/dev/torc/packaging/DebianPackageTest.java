package dev.torc.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Debian package, which dpkg installs into a root of the test's own. */
@Large
class DebianPackageTest {
    @TempDir
    Path root;

    private String deb;

    /** Makes a system with one user, and with the packages that Torc depends on in this machine's versions. */
    @BeforeEach
    void makeSystem() throws Exception {
        deb = Packages.deb().toString();
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path etc = Files.createDirectories(root.resolve("etc"));
        Files.writeString(etc.resolve("passwd"), "root:x:0:0::/root:/bin/sh\n");
        Files.writeString(etc.resolve("group"), "root:x:0:\n");
        String format = "Package: ${Package}\nStatus: ${Status}\nVersion: ${Version}\nArchitecture: ${Architecture}\n"
                + "Multi-Arch: ${Multi-Arch}\nMaintainer: -\nDescription: -\n\n";
        Files.writeString(
                Files.createDirectories(root.resolve("var/lib/dpkg")).resolve("status"),
                Commands.run("dpkg-query", "-W", "-f", format, "libc6", "libstdc++6", "passwd", "zlib1g"));
    }

    @Test
    void settingsAndDataSurviveAnUpgradeAndDataSurvivesAPurge() throws Exception {
        assertThat(dpkg("--install", deb)).contains("systemctl enable --now torc");
        assertThat(root.resolve("usr/share/doc/torc/THIRD-PARTY.md")).isNotEmptyFile();
        Path settings = root.resolve("etc/torc/torc.conf");
        assertThat(Files.getPosixFilePermissions(settings)).isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
        assertThat(unit("torc-manager", "ExecStart"))
                .startsWith("/usr/bin/torc manager")
                .endsWith("@/etc/torc/manager.options");
        assertThat(root.resolve("etc/torc/manager.options")).exists();
        assertThat(unit("torc-up", "ExecStart")).startsWith("/usr/bin/torc up").endsWith("/etc/torc/up.options");
        assertThat(Files.getAttribute(root.resolve("etc/torc/up.options"), "unix:gid"))
                .isEqualTo(Files.getAttribute(settings, "unix:gid"));
        assertThat(unit("torc-follow", "ExecStart")).isEqualTo("/usr/bin/torc follow @/etc/torc/follow.options");
        assertThat(Files.getAttribute(root.resolve("etc/torc/follow.options"), "unix:gid"))
                .isEqualTo(Files.getAttribute(settings, "unix:gid"));
        try (InstalledServer server = startService()) {
            assertThat(server.ask("SET", "a", "1")).isEqualTo("OK");
            assertThat(server.ask("CONFIG", "SET", "maxmemory", "77000000")).isEqualTo("OK");
            assertThat(server.ask("CONFIG", "REWRITE")).isEqualTo("OK");
            server.terminate();
        }

        dpkg("--install", deb);
        try (InstalledServer server = startService()) {
            assertThat(server.ask("GET", "a")).isEqualTo("1");
            assertThat(server.ask("INFO", "memory")).contains("maxmemory:77000000");
        }

        dpkg("--remove", "torc");
        assertThat(root.resolve("usr/lib/torc")).doesNotExist();
        assertThat(settings).exists();
        dpkg("--purge", "torc");
        assertThat(settings).doesNotExist();
        assertThat(root.resolve("var/lib/torc/dump.rdb")).isNotEmptyFile();
    }

    private String dpkg(String action, String what) throws Exception {
        return Commands.run(
                Map.of("PATH", "/usr/sbin:/usr/bin:/sbin:/bin"),
                List.of(
                        "dpkg",
                        "--root=" + root,
                        "--log=/dev/null",
                        "--force-script-chrootless",
                        "--force-unsafe-io",
                        action,
                        what));
    }

    /** Runs the unit's command as its user, in its folder. The start fails unless Java and start-up cache fit. */
    private InstalledServer startService() throws Exception {
        String[] user = after(unit("torc", "User") + ":", "etc/passwd").split(":");
        List<String> command =
                new ArrayList<>(List.of("setpriv", "--reuid", user[1], "--regid", user[2], "--clear-groups"));
        command.addAll(List.of("env", "-i", "-C", root + unit("torc", "WorkingDirectory")));
        command.addAll(List.of("PATH=/usr/bin:/bin", "TORC_JAVA_OPTS=-XX:AOTMode=on"));
        for (String word : unit("torc", "ExecStart").split(" ")) {
            command.add(word.startsWith("/") ? root + word : word);
        }
        return new InstalledServer(command, root);
    }

    private String unit(String service, String key) throws Exception {
        return after(key + "=", "usr/lib/systemd/system/" + service + ".service");
    }

    /** Returns the rest of the line of an installed file that has this beginning. */
    private String after(String beginning, String file) throws Exception {
        return Files.readAllLines(root.resolve(file)).stream()
                .filter(line -> line.startsWith(beginning))
                .findFirst()
                .orElseThrow()
                .substring(beginning.length());
    }
}
