package dev.torc.settings;

import java.util.List;

/** {@code replicaof}: the primary to copy. An empty host means none. */
public final class ReplicaOfSetting extends WordsSetting<ReplicaOfSetting.Primary> {
    public record Primary(String host, int port) {
        static final Primary NONE = new Primary("", 0);
    }

    ReplicaOfSetting(Spec spec) {
        super(spec, Primary.NONE);
    }

    /**
     * Stores what REPLICAOF has set, so that CONFIG GET and REWRITE show it. An empty host means that the server is a
     * primary.
     */
    public void now(String host, int port) {
        store(host.isEmpty() ? Primary.NONE : new Primary(host, port));
    }

    @Override
    Primary parse(List<String> words) throws InvalidValueException {
        if (words.size() != 2) {
            throw new InvalidValueException(
                    "wrong number of arguments (expected: host and port, with a space between)");
        }
        if (ConfigText.lowerCase(words.get(0)).equals("no")
                && ConfigText.lowerCase(words.get(1)).equals("one")) {
            return Primary.NONE;
        }
        Long port = CText.integer(words.get(1), 10, true);
        if (port == null || port < 0 || port > SettingGroup.LARGEST_PORT) {
            throw new InvalidValueException("Invalid master port (expected: 0 to 65535)");
        }
        return words.get(0).isEmpty() ? Primary.NONE : new Primary(words.get(0), port.intValue());
    }

    @Override
    List<String> words(Primary shown) {
        return shown.host().isEmpty() ? List.of() : List.of(shown.host(), Integer.toString(shown.port()));
    }

    @Override
    String defaultInFile() {
        return "no one";
    }
}
