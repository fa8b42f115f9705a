package dev.torc.commands.feature.connection;

import dev.torc.commands.call.Call;

/** Checks clients' names: printable ASCII without blanks, so that CLIENT LIST can be parsed. */
final class ClientNames {
    /** Longest name. Names take heap memory while their clients are connected. */
    private static final int LENGTH_MAX = 4096;

    private ClientNames() {}

    static boolean isValid(Call call, int i) {
        if (call.length(i) > LENGTH_MAX) {
            return false;
        }
        for (byte c : call.bytes(i)) {
            if (c < '!' || c > '~') {
                return false;
            }
        }
        return true;
    }
}
