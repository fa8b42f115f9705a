package dev.torc.app.up;

import dev.torc.nodes.NodeAccess;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/** A machine's secret, and the passwords that its processes get. */
final class Credentials {
    private final UpDirectory directory;
    private final Secret secret;
    private final String password;

    Credentials(UpOptions options, UpDirectory directory) throws IOException {
        this.directory = directory;
        secret = Secret.read(options.secretFile);
        password = Objects.requireNonNullElse(NodeAccess.firstLine(options.passwordFile), secret.applicationPassword());
        if (password.isBlank() || new Secret(password.strip()).adminPassword().equals(secret.adminPassword())) {
            throw new IOException("the applications' password must be neither empty nor the secret");
        }
    }

    Secret secret() {
        return secret;
    }

    String applicationPassword() {
        return password;
    }

    String passwordMark() {
        return secret.sign("mark " + password);
    }

    /** Returns one word that tells the peers which secrets this machine accepts. */
    String secretMarks() {
        return secret.sign("mark");
    }

    boolean opensMetrics(String given) {
        return secret.hasSigned(secret.metricsPassword(), secret.sign(given))
                || secret.hasSigned(secret.adminPassword(), secret.sign(given));
    }

    /** Compares the passwords with the peers'. Returns whether the processes must reload theirs. */
    boolean refresh(RollCall roll, Notices notices) {
        for (GreetingPort.Answer answer : roll.answers()) {
            boolean differs = answer.greeting() instanceof Greeting other
                    && !other.holdings().passwordMark().equals(passwordMark());
            notices.problem(
                    "password " + answer.peer(),
                    differs ? "Warning: " + answer.peer() + " has a different application password." : null);
        }
        return false;
    }

    /** Writes the password files. */
    void store(long generation) throws IOException {
        UpDirectory.write(directory.password(), password);
        UpDirectory.write(directory.adminPassword(), secret.adminPassword());
        UpDirectory.write(directory.metricsPassword(), secret.metricsPassword());
        UpDirectory.write(directory.managerPassword(), secret.managerPassword(generation));
    }

    /** Returns the marks of manager state that this machine can open, the one for new state first. */
    List<String> ownerMarks(int seat, long generation) {
        return List.of(secret.sign("manager " + seat + Secret.suffix(generation)));
    }
}
