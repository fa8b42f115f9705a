package dev.torc.testing;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a flush is enough to undo a test. It is if the same processes have the same roles as before the first
 * test, and their command statistics show no further administrative command. The server says which commands those are.
 */
final class Baseline {
    /** Administrative commands that only read, or that cluster nodes send to each other. */
    private static final String HARMLESS = ".*\\|(get|list|len)|role|replconf|torc\\|.*";

    /** Other INFO lines that must not change. Functions survive FLUSHALL, but their commands are not administrative. */
    private static final String WATCHED = "(run_id|role|cmdstat_function\\|(load|restore|delete|flush)):.*";

    private final int[] ports;
    private @Nullable List<String> expected;

    Baseline(int... ports) {
        this.ports = ports;
    }

    /** Empties the servers, or returns false if they must be replaced. The first call records the baseline. */
    synchronized boolean restore() {
        try {
            List<String> found = fingerprint();
            boolean isShielded = !Resp.require(ports[0], "SHIELD LIST").isEmpty(); // the shield remembers flushed keys
            if (expected != null && (isShielded || !expected.equals(found))) {
                return false;
            }
            expected = found;
            for (int port : ports) {
                Resp.require(port, "SCRIPT FLUSH");
                if (Resp.require(port, "INFO replication").contains("role:master")) {
                    Resp.require(port, "FLUSHALL");
                }
            }
            return true;
        } catch (IOException e) {
            return false; // stopped, paused, busy, or refusing this client
        }
    }

    /**
     * Like {@link #restore}, but the first call keeps what an application has stored while it started. A flush would
     * lose that, so such servers are replaced after each test.
     */
    synchronized boolean restoreAfterStartup() {
        if (expected != null) {
            return restore();
        }
        expected = List.of();
        if (Arrays.stream(ports).allMatch(Baseline::isEmpty)) {
            renew();
        }
        return true;
    }

    private static boolean isEmpty(int port) {
        try {
            return !Resp.require(port, "INFO keyspace").contains("keys=")
                    && Resp.require(port, "FT._LIST").isEmpty();
        } catch (IOException e) {
            return false; // it may need a password
        }
    }

    /** Accepts the servers' current state as the baseline. */
    synchronized void renew() {
        try {
            expected = fingerprint();
        } catch (IOException e) {
            expected = List.of(); // matches no server
        }
    }

    private List<String> fingerprint() throws IOException {
        List<String> admin = Resp.require(ports[0], "ACL CAT admin").lines().toList();
        List<String> lines = new ArrayList<>();
        for (int port : ports) {
            String info = Resp.require(port, "INFO server replication commandstats");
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
