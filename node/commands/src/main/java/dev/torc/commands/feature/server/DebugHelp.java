package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import java.util.List;

/** DEBUG HELP. As in Redis, DEBUG's subcommands have no specs, so their help is here. */
final class DebugHelp {
    private static final List<String> LINES = """
            DEBUG <subcommand> [<argument> ...]
            DIGEST
                A checksum of all keys and values: equal data has equal checksums.
            DIGEST-VALUE key [key ...]
                The same for single values.
            ERROR text
                An error reply with this text.
            HTSTATS db
                How many keys a database has, and how many of them expire.
            LOADAOF
                Empties the server and loads its journal, as a start does.
            LOG text
                Writes a line into the server's log.
            OBJECT key
                Address, encoding, length and last use of a value.
            POPULATE count [prefix [size]]
                Creates the keys prefix:0, prefix:1 and so on, where they are missing.
            PROTOCOL type
                A reply of this type, for tests of clients.
            RELOAD [NOSAVE] [NOFLUSH] [MERGE]
                Takes a snapshot, empties the server and loads the snapshot. NOSAVE takes
                the snapshot that is there, NOFLUSH keeps the data, MERGE lets the snapshot
                replace keys.
            SDSLEN key
                Bytes used and free in a string.
            SET-ACTIVE-EXPIRE 0|1
                With 0, expired keys are freed only when somebody asks for them.
            SLEEP seconds
                Holds one event loop up.
            STRINGMATCH-LEN text pattern
                1 if the pattern matches, otherwise 0.
            HELP
                This text.
            """.lines().toList();

    private DebugHelp() {}

    static void reply(Call call) {
        call.reply().array(LINES.size());
        LINES.forEach(call.reply()::simple);
    }
}
