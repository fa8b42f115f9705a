package dev.torc.app.up;

import dev.torc.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Reads the operator's secret and password files, and keeps their {@link RotationHistory}. Not thread-safe.
 *
 * <p>Version 1.1 ignored all lines but the first. A further line therefore becomes a value only if this machine has
 * seen it being added, or another machine accepts it.
 */
final class CredentialFiles {
    private final UpOptions options;
    private final Path historyFile;
    private final Map<Path, ValueLines> contents = new HashMap<>();
    private final Set<String> retired;
    private RotationHistory history;

    /** False on a new, wiped or upgraded machine, until its processes start. */
    private boolean hasHistory;

    CredentialFiles(UpOptions options, UpDirectory directory) throws IOException {
        this.options = options;
        historyFile = directory.root().resolve("rotation");
        Secret.requireFile(options.secretFile);
        Optional<RotationHistory> stored = RotationHistory.read(historyFile);
        hasHistory = stored.isPresent();
        history = stored.orElse(RotationHistory.NONE);
        retired = new LinkedHashSet<>(history.retired());
        if (!hasHistory && Files.exists(directory.adminPassword())) {
            retired.add(RotationHistory.digest(TextFile.password(directory.adminPassword())));
        }
    }

    /** A pipe can be read only once, and a file may be deleted after the start. */
    private ValueLines lines(Path file) throws IOException {
        ValueLines known = contents.get(file);
        if (known == null || Files.isRegularFile(file)) {
            known = ValueLines.read(file);
            contents.put(file, known);
        }
        return known;
    }

    /** @throws IOException if a file is unreadable or invalid */
    Keyring read(Collection<Greeting.Holdings> otherMachines) throws IOException {
        ValueLines secretLines = lines(options.secretFile);
        ValueLines passwordLines =
                options.passwordFile == null ? new ValueLines(List.of()) : lines(options.passwordFile);
        List<Keyring> others = decode(otherMachines, secretLines, passwordLines);
        List<String> keys = values(
                        secretLines,
                        history.secrets(),
                        RotationHistory::digestOfSecret,
                        Secret::isLongEnough,
                        line -> others.stream()
                                .anyMatch(other -> other.secrets().accepted().contains(line.strip())))
                .stream()
                .map(String::strip)
                .toList();
        for (String key : keys) {
            Secret.requireLength(key, options.secretFile);
        }
        Rotation secrets =
                history.secrets().reveal(keys, RotationHistory::digestOfSecret).with(keys);
        List<String> passwords = options.passwordFile == null
                ? secrets.map(key -> new Secret(key).applicationPassword()).accepted()
                : values(
                        passwordLines,
                        history.passwords(),
                        RotationHistory::digest,
                        _ -> true,
                        line -> others.stream()
                                .anyMatch(other -> other.passwords().accepted().contains(line)));
        if (passwords.stream().anyMatch(password -> password.isBlank() || keys.contains(password.strip()))) {
            throw new IOException("the applications' password must be neither empty nor the secret");
        }
        return new Keyring(
                secrets,
                history.passwords().reveal(passwords, RotationHistory::digest).with(passwords),
                false);
    }

    /** Returns the machines' keyrings, in which any line of the files is recognized. */
    private static List<Keyring> decode(
            Collection<Greeting.Holdings> machines, ValueLines secrets, ValueLines passwords) {
        List<String> keys = secrets.lines().stream()
                .filter(Secret::isLongEnough)
                .map(String::strip)
                .toList();
        Keyring candidates = new Keyring(new Rotation(keys, ""), new Rotation(passwords.lines(), ""), false);
        return keys.isEmpty()
                ? List.of()
                : machines.stream().map(candidates::decode).toList();
    }

    private List<String> values(
            ValueLines file,
            Rotation known,
            UnaryOperator<String> digest,
            Predicate<String> isValid,
            Predicate<String> isAcceptedElsewhere) {
        if (!hasHistory) {
            return file.values(isAcceptedElsewhere, _ -> false).stream()
                    .limit(2)
                    .toList();
        }
        return file.values(
                line -> !line.isBlank() && known.accepted().contains(digest.apply(line)),
                line -> isValid.test(line) && (!isComment(line) || isAcceptedElsewhere.test(line)));
    }

    private boolean isComment(String line) {
        return history.comments().contains(RotationHistory.digest(line));
    }

    /** Makes these the values that the next {@link #read} compares the files with. */
    void remember(Keyring keyring) {
        Rotation secrets = keyring.secrets().map(RotationHistory::digestOfSecret);
        retired.addAll(history.secrets().accepted());
        retired.removeAll(secrets.accepted());
        List<String> comments = contents.values().stream()
                .flatMap(file -> ignored(file, keyring))
                .filter(line -> !hasHistory || isComment(line) || !ValueLines.isWord(line))
                .map(RotationHistory::digest)
                .toList();
        history = new RotationHistory(
                secrets, keyring.passwords().map(RotationHistory::digest), comments, List.copyOf(retired));
    }

    private static Stream<String> ignored(ValueLines file, Keyring keyring) {
        return file.uncommented()
                .filter(line -> !keyring.secrets().accepted().contains(line.strip())
                        && !keyring.passwords().accepted().contains(line));
    }

    /** Logs the lines that an operator may have meant differently. */
    void logSurprises(Keyring keyring, Notices notices) {
        if (keyring.passwords().accepted().stream().anyMatch(password -> !password.equals(password.strip()))) {
            notices.once(
                    "whitespace",
                    "Warning: a password in " + options.passwordFile
                            + " begins or ends with whitespace, which clients must send too.");
        }
        contents.forEach((path, file) -> {
            List<Integer> numbers = ignored(file, keyring)
                    .map(line -> file.lines().indexOf(line) + 1)
                    .toList();
            if (!numbers.isEmpty()) {
                notices.once(
                        "ignored " + path,
                        "Ignoring these lines of " + path + ": " + numbers
                                + ". To rotate, add one new line while the cluster runs: without spaces, and of at least 16 characters for a secret.");
            }
        });
    }

    /** Returns the digests of the admin passwords that were removed since {@link #forgetRetired}. */
    Set<String> retired() {
        return Set.copyOf(retired);
    }

    void forgetRetired() {
        retired.clear();
    }

    void store() throws IOException {
        history.write(historyFile);
        hasHistory = true;
    }
}
