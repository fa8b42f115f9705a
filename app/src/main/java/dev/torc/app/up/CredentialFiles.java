package dev.torc.app.up;

import dev.torc.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads the operator's secret and password files, and keeps their {@link RotationHistory}. Not thread-safe. */
final class CredentialFiles {
    private final UpOptions options;
    private final Path historyFile;
    private final Map<Path, ValueLines> contents = new HashMap<>();
    private final Set<String> retired;
    private RotationHistory history;

    CredentialFiles(UpOptions options, UpDirectory directory) throws IOException {
        this.options = options;
        historyFile = directory.root().resolve("rotation");
        Secret.requireFile(options.secretFile);
        Optional<RotationHistory> stored = RotationHistory.read(historyFile);
        history = stored.isEmpty() && Files.exists(directory.adminPassword())
                ? ofEarlierRelease(directory)
                : stored.orElse(RotationHistory.NONE);
        retired = new LinkedHashSet<>(history.retired());
    }

    /** An upgrade must not turn a line that has been ignored into a password. */
    private RotationHistory ofEarlierRelease(UpDirectory directory) throws IOException {
        String secret =
                RotationHistory.digestOfSecret(lines(options.secretFile).lines().getFirst());
        String password = options.passwordFile == null
                ? ""
                : RotationHistory.digest(lines(options.passwordFile).lines().getFirst());
        return new RotationHistory(
                Rotation.NONE.with(List.of(secret)),
                Rotation.NONE.with(List.of(password)),
                contents.values().stream()
                        .flatMap(file -> file.lines().stream().skip(1))
                        .map(RotationHistory::digest)
                        .toList(),
                List.of(RotationHistory.digest(TextFile.password(directory.adminPassword()))));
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
    Keyring read() throws IOException {
        List<String> keys =
                values(options.secretFile, history.secrets(), RotationHistory::digestOfSecret, Secret::isLongEnough)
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
                : values(options.passwordFile, history.passwords(), RotationHistory::digest, _ -> true);
        if (passwords.stream().anyMatch(password -> password.isBlank() || keys.contains(password.strip()))) {
            throw new IOException("the applications' password must be neither empty nor the secret");
        }
        return new Keyring(
                secrets,
                history.passwords().reveal(passwords, RotationHistory::digest).with(passwords),
                false);
    }

    private List<String> values(Path file, Rotation known, UnaryOperator<String> digest, Predicate<String> isValid)
            throws IOException {
        return lines(file)
                .values(
                        line -> !line.isBlank() && known.accepted().contains(digest.apply(line)),
                        line -> isValid.test(line) && !isComment(line));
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
                .filter(line -> isComment(line) || !ValueLines.isWord(line))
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

    /** Logs the lines that an operator may have meant as values. */
    void logIgnored(Keyring keyring, Notices notices) {
        contents.forEach((path, file) -> {
            List<Integer> numbers = ignored(file, keyring)
                    .map(line -> file.lines().indexOf(line) + 1)
                    .toList();
            if (!numbers.isEmpty()) {
                notices.once(
                        "ignored " + path,
                        "Ignoring these lines of " + path + ": " + numbers
                                + ". A rotation adds one new line without spaces, of at least 16 characters for a secret.");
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
    }
}
