package dev.torc.app.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.app.up.GreetingPort.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CredentialsTest {
    private static final String OLD = "the old secret of this cluster";
    private static final String NEW = "the-new-secret-of-this-cluster";
    private static final PeerList PEERS =
            PeerList.of(List.of(new Peer("a", 6379), new Peer("b", 6379), new Peer("c", 6379)));

    @TempDir
    private Path home;

    private final List<Host> hosts = new ArrayList<>();

    /** A machine without processes, which load their passwords one round after a change. */
    private final class Host {
        final String name;
        final UpOptions options = new UpOptions();
        final Path passwordFile;
        UpDirectory directory;
        Credentials credentials;
        Notices notices;
        final Callers callers = new Callers(() -> 0);
        final List<String> log = new ArrayList<>();
        boolean isDown;
        boolean rejectsReloads;

        Host(String name, String secrets, String passwords) throws IOException {
            this.name = name;
            options.secretFile = home.resolve(name + ".secret");
            passwordFile = home.resolve(name + ".password");
            options.passwordFile = passwordFile;
            write(secrets, passwords);
            directory = emptyDirectory();
            restart();
            hosts.add(this);
        }

        void write(String secrets, String passwords) throws IOException {
            Files.writeString(options.secretFile, secrets);
            Files.writeString(passwordFile, passwords);
        }

        final void restart() throws IOException {
            notices = new Notices(directory, log::add);
            credentials = new Credentials(options, directory);
            credentials.store(0);
        }

        Greeting greeting() {
            return new Greeting(
                    name,
                    0,
                    PEERS,
                    Generation.FIRST,
                    new Greeting.Holdings(
                            ClusterIdentity.NONE,
                            credentials.passwordMark(),
                            credentials.secretMarks(),
                            "/d",
                            0,
                            PeerEncryption.Stage.REQUIRED),
                    true,
                    false);
        }

        /** Restarts without a directory, and greets the peers before its processes start. */
        void wipe() throws IOException {
            directory = emptyDirectory();
            credentials = new Credentials(options, directory);
            boolean _ = credentials.refresh(greetAll(), notices);
            credentials.store(0);
        }

        RollCall greetAll() {
            List<Answer> answers = new ArrayList<>();
            for (Host other : hosts.stream().limit(3).toList()) {
                other.callers.hear(name, greeting());
                answers.add(new Answer(new Peer(other.name, 6379), other.isDown ? null : other.greeting(), "", ""));
            }
            return new RollCall(greeting(), answers, callers.unlisted(name, answers));
        }

        void step() throws IOException {
            if (credentials.refresh(greetAll(), notices)) {
                credentials.store(0);
            } else if (!rejectsReloads) {
                credentials.confirm();
            }
        }

        List<String> accepted() throws IOException {
            return Files.readAllLines(credentials.acceptedPasswordsFile());
        }

        boolean uses(String secret, String password) throws IOException {
            return Files.readString(directory.adminPassword()).equals(new Secret(secret).adminPassword() + "\n")
                    && Files.readString(directory.password()).equals(password + "\n");
        }
    }

    private UpDirectory emptyDirectory() throws IOException {
        Path root = Files.createTempDirectory(home, "data");
        Files.createDirectory(root.resolve("run"));
        return new UpDirectory(root);
    }

    private void start(String... names) throws IOException {
        for (String name : names) {
            Host _ = new Host(name, OLD, "old");
        }
    }

    private void settle() throws IOException {
        for (int round = 0; round < 8; round++) {
            for (Host host : hosts) {
                host.step();
            }
        }
    }

    @Test
    void anApplicationPasswordThatOpensTheNodesIsReported() throws IOException {
        Host host = new Host("a", OLD, new Secret(OLD).adminPassword());
        settle();
        assertThat(host.log).anyMatch(line -> line.contains("is the admin password"));

        host.write(OLD, "another");
        settle();
        assertThat(host.notices.problemCount()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void everyMachineAcceptsWhatAnyOtherUsesThroughoutARotation(int seed) throws IOException {
        Random random = new Random(seed);
        start("a", "b", "c", "unlisted");
        settle();
        List<Host> order = new ArrayList<>(hosts);
        Collections.shuffle(order, random);
        for (Host host : order) {
            host.write(OLD + "\n" + NEW, "old\nnew");
            disturb(random);
            if (!host.equals(order.getLast())) {
                host.step();
                assertThat(host.notices.problemCount()).isPositive();
            }
        }
        settle();
        for (Host host : order) {
            assertThat(host.notices.problemCount()).isZero();
            assertThat(host.uses(NEW, "new")).isTrue();
        }
        for (Host host : order) {
            host.write(NEW, "new");
            disturb(random);
        }
        settle();
        for (Host host : order) {
            assertThat(host.notices.problemCount()).isZero();
            assertThat(host.accepted()).containsExactly("new");
            assertThat(host.credentials.opensMetrics(new Secret(OLD).metricsPassword()))
                    .isFalse();
        }
    }

    private boolean peersAcceptAllLinesOf(Host host) throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(host.passwordFile));
        for (Host other : hosts.subList(0, 3)) {
            if (!other.equals(host)) {
                lines.removeAll(other.accepted());
            }
        }
        return lines.isEmpty();
    }

    private void disturb(Random random) throws IOException {
        for (int event = 0; event < 12; event++) {
            Host host = hosts.get(random.nextInt(hosts.size()));
            if (random.nextInt(6) == 0) {
                if (random.nextBoolean() && peersAcceptAllLinesOf(host)) {
                    host.wipe();
                } else {
                    host.restart();
                }
                host.callers.hear("unlisted", hosts.getLast().greeting());
            }
            host.step();
            for (Host user : hosts) {
                for (Host other : hosts.subList(0, 3)) {
                    assertThat(other.accepted()).contains(user.credentials.applicationPassword());
                    assertThat(other.credentials.opensMetrics(
                                    user.credentials.secret().metricsPassword()))
                            .isTrue();
                }
            }
        }
    }

    @Test
    void theNewLineMayComeFirstAndASilentPeerDelaysTheSwitch() throws IOException {
        start("a", "b", "c");
        for (Host host : hosts) {
            host.write(NEW + "\n" + OLD, "new\nold");
        }
        Host first = hosts.getFirst();
        hosts.getLast().isDown = true;
        for (int round = 0; round < 5; round++) {
            first.step();
            hosts.get(1).step();
        }
        assertThat(first.uses(OLD, "old")).isTrue();
        assertThat(first.directory.problems()).content().contains("to answer");

        hosts.getLast().isDown = false;
        first.restart();
        settle();
        assertThat(first.uses(NEW, "new")).isTrue();
    }

    @Test
    void commentsNeverBecomePasswords() throws IOException {
        Host host = new Host("a", OLD + "\r\n; prod\r\n#0123456789abcdef0123\r\n", "#old\n\nask the ops team\n#2026\n");
        assertThat(host.accepted()).containsExactly("#old");
        assertThat(host.credentials.secrets()).hasSize(1);

        host.write(OLD, "#old\nask the ops team\n#2026\nnew");
        host.step();
        assertThat(host.accepted()).containsExactly("#old", "new");

        host.write(OLD, "ask the ops team\n#2026\nnew");
        host.restart();
        assertThat(host.accepted()).containsExactly("new");
    }

    @Test
    void aWordThatTheLastReleaseIgnoredIsRefused() throws IOException {
        Host host = new Host("a", OLD, "old");
        Path file = host.directory.root().resolve("rotation");
        RotationHistory stored = RotationHistory.read(file).orElseThrow();
        new RotationHistory(
                        stored.secrets(), stored.passwords(), List.of(RotationHistory.digest("production")), List.of())
                .write(file);
        host.write(OLD, "old\nproduction");
        assertThatThrownBy(host::restart)
                .hasMessageStartingWith("line 2 of " + host.passwordFile + " is neither in use nor a comment")
                .hasMessageNotContaining("production");
        host.write(OLD, "old\n#production");
        host.restart();
        assertThat(host.accepted()).containsExactly("old");
    }

    @Test
    void aThirdValueOrAShortSecretIsReportedAndAPhraseIsLogged() throws IOException {
        Host host = new Host("a", OLD, "old");
        host.write(OLD, "old\nnew\nnewer");
        host.step();
        assertThat(host.directory.problems()).content().contains("line 3 of " + host.passwordFile);
        host.write(OLD + "\nprod", "old");
        host.step();
        assertThat(host.directory.problems()).content().contains("line 2 of " + host.options.secretFile);
        host.write(OLD, "old\n# a note\na new phrase");
        host.step();
        assertThat(host.log).anyMatch(line -> line.contains(host.passwordFile + ": [3]"));
        assertThat(host.accepted()).containsExactly("old");
        assertThat(host.credentials.secrets()).hasSize(1);
    }

    @Test
    void aSwappedOrEmptySecretIsReportedAndASwapAppliesAtTheNextStart() throws IOException {
        Host host = new Host("a", OLD, "old");
        for (String text : List.of("", NEW)) {
            host.write(text, "old");
            host.step();
            assertThat(host.uses(OLD, "old")).isTrue();
            assertThat(host.directory.problems()).content().contains("Keeping the previous passwords");
        }
        host.restart();
        assertThat(host.uses(NEW, "old")).isTrue();
        assertThat(host.credentials.retiredAdminPasswords()).containsExactly(RotationHistory.digestOfSecret(OLD));
    }

    @Test
    void newAndWipedMachinesRefuseAFurtherWordUnlessAPeerAcceptsIt() throws IOException {
        assertThatThrownBy(() -> new Host("c", OLD + "\ngenerated-in-january", "old"))
                .hasMessageStartingWith("line 2 of ");
        String secrets = OLD + "\ngenerated in January";
        Host a = new Host("a", secrets, "old\n#production");
        Host b = new Host("b", secrets, "old\n#production");
        for (Host host : hosts) {
            host.write(secrets + "\n" + NEW, "old\n#production\nnew");
        }
        assertThatThrownBy(b::wipe).hasMessageStartingWith("line 3 of ");
        a.step();
        b.wipe();
        settle();
        assertThat(b.uses(NEW, "new")).isTrue();
        a.wipe();
        assertThat(a.accepted()).containsExactly("old", "new");
        assertThat(a.uses(NEW, "new")).isTrue();
        for (Host host : hosts) {
            host.write(NEW, "#production\nnew");
        }
        settle();
        b.wipe();
        settle();
        assertThat(b.accepted()).containsExactly("new");
    }

    @Test
    void theOtherMachinesReportOneThatStillHasARemovedPassword() throws IOException {
        start("a", "b", "c");
        hosts.getLast().rejectsReloads = true;
        for (Host host : hosts) {
            host.write(OLD, "new");
        }
        settle();
        assertThat(hosts.getFirst().directory.problems()).content().contains("may still work on c:6379");
    }

    @Test
    void whitespaceAroundAPasswordIsIgnoredAsAroundTheSecret() throws IOException {
        Host host = new Host("a", OLD, " old \t");
        host.step();
        assertThat(host.accepted()).containsExactly("old");
    }

    @Test
    void theAdminPasswordDoesNotOpenTheMetrics() throws IOException {
        Credentials credentials = new Host("a", OLD, "old").credentials;
        assertThat(credentials.opensMetrics(new Secret(OLD).adminPassword())).isFalse();
    }
}
