package dev.torc.testing;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a flush is enough to undo a test. It is if the same processes have the same roles as before the first
 * test, and their command statistics show no further administrative command. The server says which commands those are.
 */
final class Baseline {
    /** Administrative commands that only read, or that cluster nodes send to each other. */
    private static final String HARMLESS = ".*\\|(get|list|len)|role|replconf|torc\\|(?!config).*";

    /** Other INFO lines that must not change. Functions survive FLUSHALL, but their commands are not administrative. */
    private static final String WATCHED = "(run_id|role|cmdstat_function\\|(load|restore|delete|flush)):.*";

    private final List<Resp> servers;
    private @Nullable List<String> expected;
    private boolean keepsScripts;

    Baseline(List<Resp> servers) {
        this.servers = servers;
    }

    /** Empties the servers, or returns false if they must be replaced. Records the baseline if there is none. */
    synchronized boolean restore() {
        try {
            List<String> found = fingerprint();
            if (expected == null) {
                keepsScripts = !servers.get(0).require("INFO memory").contains("number_of_cached_scripts:0");
            } else if (isShielded() || !expected.equals(found)) {
                return false;
            }
            expected = found;
            for (Resp server : servers) {
                if (!keepsScripts) {
                    server.require("SCRIPT FLUSH");
                }
                if (server.require("INFO replication").contains("role:master")) {
                    server.require("FLUSHALL");
                }
            }
            return true;
        } catch (IOException e) {
            return false; // stopped, paused, busy, or refusing this client
        }
    }

    /** Returns whether a flush would recreate the servers' current data. */
    boolean isEmpty() {
        try {
            for (Resp server : servers) {
                if (server.require("INFO keyspace").contains("keys=")
                        || !server.require("FT._LIST").isEmpty()) {
                    return false;
                }
            }
            return !isShielded();
        } catch (IOException e) {
            return false;
        }
    }

    /** The shield remembers flushed keys. */
    private boolean isShielded() throws IOException {
        return !servers.get(0).require("SHIELD LIST").isEmpty();
    }

    synchronized void keepScripts() {
        keepsScripts = true;
    }

    synchronized void forget() {
        expected = null;
    }

    /** Accepts the servers' current state as the baseline, and returns whether it could be read. */
    synchronized boolean renew() {
        try {
            expected = fingerprint();
            return true;
        } catch (IOException e) {
            expected = List.of(); // matches no server
            return false;
        }
    }

    private List<String> fingerprint() throws IOException {
        List<String> admin = servers.get(0).require("ACL CAT admin").lines().toList();
        List<String> lines = new ArrayList<>();
        for (Resp server : servers) {
            String info = server.require("INFO server replication commandstats");
            for (String line : info.split("\r\n", -1)) {
                String command = line.replaceAll("^cmdstat_|:.*", "");
                if (line.matches(WATCHED) || admin.contains(command) && !command.matches(HARMLESS)) {
                    lines.add(line);
                }
            }
        }
        return lines;
    }
}
