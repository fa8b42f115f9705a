package dev.torc.app.kubernetes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.torc.protocol.text.QuotedWords;
import dev.torc.terminal.Problem;
import dev.torc.terminal.TerminalCommand;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code torc kubernetes passwords}: fills the chart's secret, where the chart is rendered without a cluster. */
@Command(
        name = "passwords",
        description = "Add random passwords to a secret that lacks them. Entries that exist are never changed.",
        footer = {
            "",
            "The entries are password, admin-password, cluster-password, and nodes.conf with two of them as settings."
        })
final class PasswordsCommand extends TerminalCommand {
    private static final int RANDOM_BYTES = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    @Option(
            names = "--secret",
            required = true,
            paramLabel = "URL",
            description = "https://SERVER/api/v1/namespaces/NAMESPACE/secrets/NAME")
    private URI secret = URI.create("");

    @Option(
            names = "--account",
            required = true,
            paramLabel = "DIR",
            description = "directory with the service account token and the API server's ca.crt")
    private Path account = Path.of("");

    @Override
    protected int work() throws InterruptedException {
        ApiServer.requireHttps("--secret", secret);
        try (ApiServer api = new ApiServer(account)) {
            Map<?, ?> found = api.get(secret);
            Map<String, String> added = missing(ApiServer.object(found.get("data")));
            if (added.isEmpty()) {
                terminal.println("The secret has its passwords already.");
            } else {
                // With the version, the server refuses the change if somebody else has filled the secret meanwhile.
                String version = String.valueOf(ApiServer.at(found, "metadata", "resourceVersion"));
                api.send("PATCH", secret, Map.of("metadata", Map.of("resourceVersion", version), "data", added));
                terminal.println("The secret has its passwords now.");
            }
            return ExitCode.OK;
        } catch (IOException e) {
            terminal.fail(secret + ": " + Problem.of(e));
            return ExitCode.SOFTWARE;
        }
    }

    /** Returns the entries that a secret's data lacks. Both have their values in Base64. */
    private static Map<String, String> missing(Map<?, ?> data) {
        String password = password(data.get("password"));
        String cluster = password(data.get("cluster-password"));
        String settings = "requirepass %1$s\nmasterauth %1$s\ncluster-password %2$s\n"
                .formatted(QuotedWords.quote(password), QuotedWords.quote(cluster));
        Map<String, String> entries = new HashMap<>(Map.of(
                "password",
                password,
                "admin-password",
                password(null),
                "cluster-password",
                cluster,
                "nodes.conf",
                settings));
        entries.keySet().removeIf(data::containsKey);
        entries.replaceAll((_, text) -> Base64.getEncoder().encodeToString(text.getBytes(ISO_8859_1)));
        return entries;
    }

    /** Returns the first line of an entry, with one character a byte, or a new password if there is no entry. */
    private static String password(@Nullable Object base64) {
        if (base64 != null) {
            String text = new String(Base64.getDecoder().decode(base64.toString()), ISO_8859_1);
            return text.lines().findFirst().orElse("");
        }
        byte[] bytes = new byte[RANDOM_BYTES];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
