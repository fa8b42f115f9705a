package dev.torc.app.up;

import dev.torc.app.up.Greeting.Holdings;
import dev.torc.terminal.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A machine's secrets, and the passwords that its processes get. They follow the operator's files through a
 * {@link Rotation}. The machine's thread changes this object, and any may read the current values.
 */
final class Credentials {
    private final UpOptions options;
    private final UpDirectory directory;
    private final CredentialFiles files;

    /** The secrets that the processes may have, which includes removed ones until {@link #confirm}. */
    private final Set<String> handedOut = new CopyOnWriteArraySet<>();

    private volatile Keyring keyring;

    Credentials(UpOptions options, UpDirectory directory) throws IOException {
        this.options = options;
        this.directory = directory;
        files = new CredentialFiles(options, directory);
        Keyring read = files.read(List.of());
        files.remember(read);
        // The processes start with these values, but the cluster's default user may need an update.
        keyring = new Keyring(
                read.secrets(),
                read.passwords(),
                !read.secrets().isUnderWay() && files.retired().isEmpty());
    }

    /** Returns the secret in use. */
    Secret secret() {
        return new Secret(keyring.secrets().used());
    }

    /** Returns the other secret of a rotation. */
    Optional<Secret> spareSecret() {
        return keyring.secrets().spare().map(Secret::new);
    }

    /** Returns the accepted secrets, the one in use first. */
    List<Secret> secrets() {
        Rotation now = keyring.secrets();
        return Stream.concat(Stream.of(now.used()), now.spare().stream())
                .map(Secret::new)
                .toList();
    }

    /** Returns {@link #secrets}, followed by those that the processes may still have. */
    List<Secret> recentSecrets() {
        return Stream.concat(
                        secrets().stream(),
                        handedOut.stream()
                                .filter(key -> !keyring.secrets().accepted().contains(key))
                                .map(Secret::new))
                .toList();
    }

    /** Returns the SHA-256 digests of admin passwords that must stop working. */
    Set<String> retiredAdminPasswords() {
        return files.retired();
    }

    String applicationPassword() {
        return keyring.passwords().used();
    }

    String passwordMark() {
        return keyring.passwordMark();
    }

    /** Returns one word that tells the peers which secrets and passwords this machine accepts and uses. */
    String secretMarks() {
        return keyring.encode();
    }

    boolean opensMetrics(String given) {
        return secrets().stream().anyMatch(secret -> secret.hasSigned(secret.metricsPassword(), secret.sign(given)));
    }

    /**
     * Reads the files, and compares them with the peers'. Returns whether the processes must reload their passwords.
     */
    boolean refresh(RollCall roll, Notices notices) {
        Keyring before = keyring;
        Map<String, Holdings> others = others(roll);
        Keyring read = reread(others.values(), notices);
        PeerKeyrings peers = peers(roll, others, read);
        Keyring now = peers.advance(read);
        files.remember(now);
        keyring = now;

        boolean hasChanged = !now.equals(before);
        if (hasChanged || now.isLoaded()) {
            notices.problem(
                    "reload", hasChanged ? "This machine's processes have yet to load the changed passwords." : null);
        }
        String loading = peers.names(other -> !other.isLoaded());
        notices.quietProblem(
                "reload elsewhere",
                loading.isEmpty()
                        ? null
                        : "The previous passwords may still work on " + loading
                                + ". If that lasts, run 'torc cluster status' there.");
        report("secret", now.secrets(), peers.obstacle(now, Keyring::secrets), notices);
        if (options.passwordFile != null) {
            report("application password", now.passwords(), peers.obstacle(now, Keyring::passwords), notices);
        }
        String strangers = peers.names(other -> Collections.disjoint(
                other.passwords().accepted(), now.passwords().accepted()));
        notices.problem(
                "password",
                strangers.isEmpty() ? null : "Warning: the application password is different on " + strangers + ".");
        notices.problem(
                "shared password",
                Collections.disjoint(now.passwords().accepted(), adminPasswords())
                        ? null
                        : "Warning: the application password is the admin password, so applications can administer the"
                                + " nodes. Put another one in " + options.passwordFile + ".");
        return hasChanged;
    }

    private Keyring reread(Collection<Holdings> others, Notices notices) {
        try {
            Keyring read = files.read(others);
            if (!handedOut.isEmpty()
                    && Collections.disjoint(
                            read.secrets().accepted(), keyring.secrets().accepted())) {
                throw new IOException(
                        options.secretFile
                                + " no longer has the secret in use. Put that back beside the new one, or stop all machines and start them again");
            }
            files.logSurprises(read, notices);
            notices.problem("credentials", null);
            return keyring.with(read.secrets(), read.passwords());
        } catch (IOException e) {
            notices.problem("credentials", "Keeping the previous passwords: " + Problem.of(e) + ".");
            return keyring;
        }
    }

    /** Includes the unlisted machines, because a rotation must wait for them too. */
    private static Map<String, Holdings> others(RollCall roll) {
        Map<String, Holdings> byName = new HashMap<>();
        roll.unlisted()
                .forEach(caller -> byName.put(caller.name(), caller.greeting().holdings()));
        for (GreetingPort.Answer answer : roll.answers()) {
            if (answer.greeting() instanceof Greeting other && !roll.isOwn(answer)) {
                byName.put(answer.peer().toString(), other.holdings());
            }
        }
        return byName;
    }

    private static PeerKeyrings peers(RollCall roll, Map<String, Holdings> others, Keyring own) {
        Map<String, Keyring> heard = new HashMap<>();
        others.forEach((name, holdings) -> heard.put(name, own.decode(holdings)));
        List<String> silent = roll.answers().stream()
                .filter(answer -> answer.greeting() == null)
                .map(answer -> answer.peer().toString())
                .toList();
        return new PeerKeyrings(heard, silent, roll.isListed());
    }

    private static void report(String what, Rotation rotation, @Nullable String obstacle, Notices notices) {
        String text = obstacle == null
                ? null
                : "The " + what + " is rotating, so keep its old line for now. " + obstacle + ".";
        if (notices.problem("rotation of " + what, text) && text == null && rotation.isUnderWay()) {
            notices.log("All machines use the new " + what
                    + ". Update its other users, and then remove the old line everywhere.");
        }
    }

    /** Whether the processes are known to have the current values. */
    boolean isLoaded() {
        return keyring.isLoaded();
    }

    /** Records that the processes have the current values. */
    void confirm() throws IOException {
        Keyring now = keyring;
        files.forgetRetired();
        files.remember(now);
        files.store();
        handedOut.retainAll(now.secrets().accepted());
        keyring = new Keyring(now.secrets(), now.passwords(), true);
    }

    Path acceptedPasswordsFile() {
        return directory.root().resolve("run/accepted-passwords");
    }

    Path acceptedAdminPasswordsFile() {
        return directory.root().resolve("run/accepted-admin-passwords");
    }

    private List<String> adminPasswords() {
        return secrets().stream().map(Secret::adminPassword).toList();
    }

    List<String> adminPasswordDigests() {
        return adminPasswords().stream().map(RotationHistory::digest).toList();
    }

    Path acceptedManagerPasswordsFile() {
        return directory.root().resolve("run/accepted-manager-passwords");
    }

    /** Writes the password files. */
    void store(long generation) throws IOException {
        handedOut.addAll(keyring.secrets().accepted());
        files.store();
        UpDirectory.write(
                acceptedPasswordsFile(), String.join("\n", keyring.passwords().accepted()));
        UpDirectory.write(
                acceptedManagerPasswordsFile(),
                secrets().stream()
                        .map(secret -> secret.managerPassword(generation))
                        .collect(Collectors.joining("\n")));
        UpDirectory.write(acceptedAdminPasswordsFile(), String.join("\n", adminPasswords()));
        UpDirectory.write(directory.password(), applicationPassword());
        UpDirectory.write(directory.adminPassword(), secret().adminPassword());
        UpDirectory.write(directory.metricsPassword(), secret().metricsPassword());
        UpDirectory.write(directory.managerPassword(), secret().managerPassword(generation));
    }

    /** Returns the marks of manager state that this machine can open, the one for new state first. */
    List<String> ownerMarks(int seat, long generation) {
        return recentSecrets().stream()
                .map(secret -> secret.sign("manager " + seat + Secret.suffix(generation)))
                .toList();
    }
}
