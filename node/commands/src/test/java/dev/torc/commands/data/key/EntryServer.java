package dev.torc.commands.data.key;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.journal.Effects;
import dev.torc.store.Keyspace;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A server for tests of ENTRY. Effects are texts with one character for each byte. */
final class EntryServer implements AutoCloseable {
    static final String OK = "+OK\r\n";

    final CommandFixture commands = new CommandFixture();

    /** Runs a command whose words are separated by spaces. */
    String run(String line) {
        return commands.run(line.split(" "));
    }

    /** Runs a command once for each number from 1 on, which # stands for. */
    void times(int count, String line) {
        for (int i = 1; i <= count; i++) {
            assertThat(run(line.replace("#", Integer.toString(i)))).doesNotStartWith("-");
        }
    }

    /** Returns the effects of ENTRY GET. */
    List<String> get(String key) {
        String reply = commands.run("entry", "get", key);
        assertThat(reply).startsWith("*");
        List<String> effects = new ArrayList<>();
        for (int at = reply.indexOf('\n') + 1; at < reply.length(); ) {
            int start = reply.indexOf('\n', at) + 1;
            int end = start + Integer.parseInt(reply.substring(at + 1, start - 2));
            effects.add(reply.substring(start, end));
            at = end + 2;
        }
        return effects;
    }

    String apply(String key, String effects) {
        return commands.run("entry", "apply", key, effects);
    }

    /** Runs a command, and returns the effects that a journal would get. */
    String effectsOf(String line) {
        StringBuilder effects = new StringBuilder();
        commands.keyspace()
                .sink(change -> effects.append(new String(Effects.toArray(change), StandardCharsets.ISO_8859_1)));
        assertThat(run(line)).as(line).doesNotStartWith("-");
        commands.keyspace().sink(null);
        return effects.toString();
    }

    /** Asserts that the store's invariants hold, and that a key's value can be saved and loaded. */
    void assertSound(String key) {
        Keyspace keyspace = commands.keyspace();
        keyspace.lockAll();
        try {
            for (int p = 0; p < keyspace.partitions(); p++) {
                keyspace.partition(p).check();
            }
        } finally {
            keyspace.unlockAll();
        }
        String dump = commands.run("dump", key);
        if (!dump.equals("$-1\r\n")) {
            String payload = dump.substring(dump.indexOf('\n') + 1, dump.length() - 2);
            assertThat(commands.run("restore", "restored", "0", payload, "replace"))
                    .isEqualTo(OK);
        }
    }

    @Override
    public void close() {
        commands.close();
    }
}
