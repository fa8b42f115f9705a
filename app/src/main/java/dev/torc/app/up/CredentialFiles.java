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
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the operator's secret and password files, and keeps their {@link RotationHistory}. Not thread-safe.
 *
 * <p>A file holds the lines that are in use, or else its first line. Any other line must be a comment, or the one new
 * value of a rotation. A line that is neither is refused, because machines that read it differently would split the
 * cluster.
 */
final class CredentialFiles {
    private static final Pattern MARKED_COMMENT = Pattern.compile("(?s)\\s*([#;].*)?");
    private static final Pattern WORD = Pattern.compile("\\s*\\S+\\s*");
    private static final String HOW_TO_ROTATE =
            "To rotate, add one new line while the cluster runs: without spaces, and of at least 16 characters for a secret";

    private final UpOptions options;
    private final Path historyFile;
    private final Map<Path, List<String>> contents = new HashMap<>();
    private final Set<String> retired;
    private RotationHistory history;

    /** False on a new, wiped or upgraded machine, until its processes start. */
    private boolean hasHistory;

    /** Why the files are refused. A machine without history hears its peers first, who may explain a line. */
    private @Nullable String refusal;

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
    private List<String> lines(Path file) throws IOException {
        List<String> lines = contents.get(file);
        if (lines == null || Files.isRegularFile(file)) {
            lines = TextFile.passwordLines(file);
            contents.put(file, lines);
        }
        return lines;
    }

    /** @throws IOException if a file is unreadable or invalid */
    Keyring read(Collection<Greeting.Holdings> otherMachines) throws IOException {
        List<String> secretLines = lines(options.secretFile);
        List<String> passwordLines = options.passwordFile == null ? List.of() : lines(options.passwordFile);
        refusal = null;
        List<Keyring> others = decode(otherMachines, secretLines, passwordLines);
        Predicate<String> isSecret = line -> hasHistory
                ? history.secrets().accepted().contains(RotationHistory.digestOfSecret(line))
                : others.stream().anyMatch(other -> other.secrets().accepted().contains(line));
        Predicate<String> isPassword = line -> hasHistory
                ? history.passwords().accepted().contains(RotationHistory.digest(line))
                : others.stream().anyMatch(other -> other.passwords().accepted().contains(line));
        List<String> keys = values(options.secretFile, secretLines, isSecret, Secret::isLongEnough);
        for (String key : keys) {
            Secret.requireLength(key, options.secretFile);
        }
        Rotation secrets =
                history.secrets().reveal(keys, RotationHistory::digestOfSecret).with(keys);
        List<String> passwords = options.passwordFile == null
                ? secrets.map(key -> new Secret(key).applicationPassword()).accepted()
                : values(options.passwordFile, passwordLines, isPassword, _ -> true);
        if (hasHistory) {
            requireUnambiguous();
        }
        if (passwords.stream().anyMatch(password -> password.isBlank() || keys.contains(password))) {
            throw new IOException("the applications' password must be neither empty nor the secret");
        }
        return new Keyring(
                secrets,
                history.passwords().reveal(passwords, RotationHistory::digest).with(passwords),
                false);
    }

    /** Returns the machines' keyrings, in which any line of the files is recognized. */
    private static List<Keyring> decode(
            Collection<Greeting.Holdings> machines, List<String> secrets, List<String> passwords) {
        List<String> keys = secrets.stream().filter(Secret::isLongEnough).toList();
        Keyring candidates = new Keyring(new Rotation(keys, ""), new Rotation(passwords, ""), false);
        return keys.isEmpty()
                ? List.of()
                : machines.stream().map(candidates::decode).toList();
    }

    /** Returns the one or two values of a file, and sets {@link #refusal} if it has a stray line. */
    private List<String> values(Path file, List<String> lines, Predicate<String> isInUse, Predicate<String> isValid) {
        Set<String> values = new LinkedHashSet<>();
        lines.stream().filter(isInUse).distinct().limit(2).forEach(values::add);
        boolean mayRotate = hasHistory && !values.isEmpty();
        if (values.isEmpty()) {
            values.add(lines.isEmpty() ? "" : lines.getFirst());
        }
        for (String line : lines) {
            if (values.contains(line)
                    || MARKED_COMMENT.matcher(line).matches()
                    || !WORD.matcher(line).matches()) {
                continue;
            }
            if (mayRotate
                    && values.size() == 1
                    && isValid.test(line)
                    && !history.ignored().contains(RotationHistory.digest(line))) {
                values.add(line);
            } else {
                refusal = "line " + (lines.indexOf(line) + 1) + " of " + file
                        + " is neither in use nor a comment. Delete it, or begin it with '#'. " + HOW_TO_ROTATE;
            }
        }
        return List.copyOf(values);
    }

    private void requireUnambiguous() throws IOException {
        if (refusal != null) {
            throw new IOException(refusal);
        }
    }

    /** Makes these the values that the next {@link #read} compares the files with. */
    void remember(Keyring keyring) {
        Rotation secrets = keyring.secrets().map(RotationHistory::digestOfSecret);
        retired.addAll(history.secrets().accepted());
        retired.removeAll(secrets.accepted());
        history = new RotationHistory(
                secrets, keyring.passwords().map(RotationHistory::digest), List.of(), List.copyOf(retired));
    }

    /** Logs the lines that an operator may have meant differently. */
    void logSurprises(Keyring keyring, Notices notices) {
        contents.forEach((path, lines) -> {
            List<Integer> numbers = lines.stream()
                    .filter(line -> !MARKED_COMMENT.matcher(line).matches()
                            && !WORD.matcher(line).matches()
                            && !keyring.secrets().accepted().contains(line)
                            && !keyring.passwords().accepted().contains(line))
                    .map(line -> lines.indexOf(line) + 1)
                    .toList();
            if (!numbers.isEmpty()) {
                notices.once(
                        "ignored " + path,
                        "Ignoring these lines of " + path + ": " + numbers + ". " + HOW_TO_ROTATE + ".");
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

    /** @throws IOException also if a new machine's files have a line that no peer has explained */
    void store() throws IOException {
        if (!hasHistory) {
            requireUnambiguous();
        }
        history.write(historyFile);
        hasHistory = true;
    }
}
