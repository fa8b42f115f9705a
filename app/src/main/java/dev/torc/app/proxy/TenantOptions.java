package dev.torc.app.proxy;

import static dev.torc.app.proxy.OptionValues.checkOnce;
import static dev.torc.app.proxy.OptionValues.firstLine;

import dev.torc.app.proxy.OptionValues.ListText;
import dev.torc.proxy.tenant.Tenant;
import dev.torc.terminal.Quantity;
import dev.torc.text.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The passwords and limits of the proxy's clients. */
final class TenantOptions {
    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "file with the password that clients must send")
    private @Nullable Path passwordFile;

    @Option(
            names = "--extra-passwords-file",
            paramLabel = "FILE",
            description = "further passwords that clients may send during a rotation, one per line")
    private @Nullable Path extraPasswordsFile;

    @Option(
            names = "--admin-passwords-file",
            paramLabel = "FILE",
            description = "passwords of the nodes that open an admin session during a rotation, one per line")
    private @Nullable Path adminPasswordsFile;

    @Option(
            names = "--follow-default-user",
            description = "when the password of the nodes' default user is replaced, require the new one from clients")
    private boolean followsDefaultUser;

    @Option(
            names = "--tenant",
            converter = ListText.class,
            paramLabel = "NAME,...",
            description = "a user with limits: shop,password-file=FILE,clients=100,requests=5000 (per second)."
                    + " Unnamed clients are 'default'; repeatable")
    private List<String> tenants = List.of();

    /** Applies without {@code --password-file}. */
    @Nullable String defaultPassword;

    boolean hasNamedTenants() {
        return tenants.stream().anyMatch(tenant -> !tenant.split(",", 2)[0].equals(Tenant.DEFAULT));
    }

    List<Tenant.Settings> settings() throws IOException {
        List<Tenant.Settings> all = new ArrayList<>();
        for (String text : tenants) {
            all.add(tenant(text));
        }
        List<String> names =
                new ArrayList<>(all.stream().map(Tenant.Settings::name).toList());
        if (!names.contains(Tenant.DEFAULT) && (passwordFile != null || defaultPassword != null || all.isEmpty())) {
            all.add(tenant(Tenant.DEFAULT));
        }
        checkOnce("--tenant", names);
        return all;
    }

    private Tenant.Settings tenant(String text) throws IOException {
        String[] parts = text.split(",", -1);
        String password = parts[0].equals(Tenant.DEFAULT) ? passwordOfDefault() : null;
        int clients = 0;
        int requests = 0;
        for (int i = 1; i < parts.length; i++) {
            String[] pair = parts[i].split("=", 2);
            String value = pair.length < 2 ? "" : pair[1];
            switch (pair[0]) {
                case "password-file" -> password = firstLine(Path.of(value));
                case "clients" -> clients = limit(value, text);
                case "requests" -> requests = limit(value, text);
                default -> throw wrongTenant(text);
            }
        }
        List<String> extra = parts[0].equals(Tenant.DEFAULT) && extraPasswordsFile != null
                ? TextFile.passwords(extraPasswordsFile)
                : List.of();
        List<String> admin = adminPasswordsFile == null ? List.of() : TextFile.passwords(adminPasswordsFile);
        return new Tenant.Settings(parts[0], password, clients, requests, extra, admin, followsDefaultUser);
    }

    private @Nullable String passwordOfDefault() throws IOException {
        return passwordFile == null ? defaultPassword : firstLine(passwordFile);
    }

    private static int limit(String value, String text) {
        int limit = Quantity.positive(value, Integer.MAX_VALUE);
        if (limit == 0) {
            throw wrongTenant(text);
        }
        return limit;
    }

    private static IllegalArgumentException wrongTenant(String text) {
        return new IllegalArgumentException("--tenant " + text
                + " (expected: NAME,password-file=FILE,clients=N,requests=N; all but the name may be missing)");
    }
}
