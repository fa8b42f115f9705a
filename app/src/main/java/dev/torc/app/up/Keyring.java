package dev.torc.app.up;

import java.util.stream.Collectors;

/**
 * The secrets and application passwords of one machine.
 *
 * <p>In a greeting it is {@code STATE;SECRETS;PASSWORDS...}, with marks in place of values. The passwords are marked
 * once with each secret, because a peer may share only one.
 *
 * @param isLoaded whether the machine's processes have these values
 */
record Keyring(Rotation secrets, Rotation passwords, boolean isLoaded) {
    String encode() {
        return (isLoaded ? "loaded;" : "loading;")
                + secrets.map(Keyring::mark).encode()
                + secrets.accepted().stream()
                        .map(key -> ";"
                                + passwords.map(password -> mark(key, password)).encode())
                        .collect(Collectors.joining());
    }

    /** Returns a peer's keyring. The values that this one lacks remain marks. */
    Keyring decode(Greeting.Holdings peer) {
        String[] parts = peer.secretMarks().split(";", -1);
        String oldest = secrets.accepted().getFirst();
        Rotation keys = Rotation.decode(parts[1]).reveal(secrets.accepted(), Keyring::mark);
        String shared = keys.accepted().stream()
                .filter(secrets.accepted()::contains)
                .findFirst()
                .orElse(oldest);
        int at = 2 + Math.max(0, keys.accepted().indexOf(shared));
        Rotation marks = Rotation.decode(parts[at]);
        return new Keyring(
                keys,
                marks.reveal(passwords.accepted(), password -> mark(shared, password)),
                !parts[0].equals("loading"));
    }

    String passwordMark() {
        return mark(secrets.used(), passwords.used());
    }

    private static String mark(String key) {
        return new Secret(key).sign("mark");
    }

    private static String mark(String key, String password) {
        return new Secret(key).sign("mark " + password);
    }

    /** Returns this keyring if the values are the same, and otherwise one that is not loaded yet. */
    Keyring with(Rotation nextSecrets, Rotation nextPasswords) {
        return nextSecrets.equals(secrets) && nextPasswords.equals(passwords)
                ? this
                : new Keyring(nextSecrets, nextPasswords, false);
    }
}
