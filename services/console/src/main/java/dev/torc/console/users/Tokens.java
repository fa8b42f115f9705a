package dev.torc.console.users;

import java.security.SecureRandom;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The tokens that the console has handed out. A token stands for a name and a password, and for no right. */
final class Tokens {
    private static final int TOKENS_MAX = 500;
    private static final long IDLE_NS = TimeUnit.HOURS.toNanos(12);

    /** @param looks whether this login changes nothing, whatever its user may do */
    record Session(Credentials credentials, boolean looks, long usedNanos) {}

    private final SecureRandom random = new SecureRandom();

    /** The session that was unused for longest comes first. */
    private final Map<String, Session> sessions = new LinkedHashMap<>(16, 0.75f, true);

    synchronized String begin(Credentials credentials, boolean looks) {
        byte[] bytes = new byte[24];
        random.nextBytes(bytes);
        String token = Base64.getUrlEncoder().encodeToString(bytes);
        sessions.put(token, new Session(credentials, looks, System.nanoTime()));
        if (sessions.size() > TOKENS_MAX) {
            endOne();
        }
        return token;
    }

    /** Ends the oldest login of a user with most logins, so that nobody can push out another's. */
    private void endOne() {
        Map<String, Integer> counts = new HashMap<>();
        sessions.values().forEach(session -> counts.merge(session.credentials.shownName(), 1, Integer::sum));
        int most = Collections.max(counts.values());
        sessions.entrySet().stream()
                .filter(entry ->
                        counts.getOrDefault(entry.getValue().credentials.shownName(), 0) == most)
                .findFirst()
                .ifPresent(entry -> sessions.remove(entry.getKey()));
    }

    /** Returns null if there is no such token, or it has ended. */
    synchronized @Nullable Session find(String token) {
        long now = System.nanoTime();
        return sessions.computeIfPresent(
                token,
                (_, session) -> now - session.usedNanos > IDLE_NS
                        ? null
                        : new Session(session.credentials, session.looks, now));
    }

    synchronized void end(String token) {
        sessions.remove(token);
    }

    /** Ends all tokens of a name and password that the servers have refused. */
    synchronized void endAll(Credentials credentials) {
        sessions.values().removeIf(session -> session.credentials.equals(credentials));
    }

    synchronized void endIdle() {
        long now = System.nanoTime();
        sessions.values().removeIf(session -> now - session.usedNanos > IDLE_NS);
    }
}
