package dev.torc.follow.postgres;

import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which transactions a new query sees. The log has only the lower 32 bits of their ids, which wrap around.
 *
 * @param end no transaction with this id or a later one has ended
 * @param running the earlier ones that have not ended
 */
record SeenTransactions(int end, Set<Integer> running) {
    /** Parses the result of {@code pg_current_snapshot()}, such as {@code 10:20:10,14}. */
    static SeenTransactions parse(String text) {
        String[] parts = text.split(":", -1);
        return new SeenTransactions(
                (int) Long.parseLong(parts[1]),
                Arrays.stream(parts[2].split(",", -1))
                        .filter(id -> !id.isEmpty())
                        .map(id -> (int) Long.parseLong(id))
                        .collect(Collectors.toSet()));
    }

    /** Whether a committed transaction is seen. */
    boolean sees(int transaction) {
        return transaction - end < 0 && !running.contains(transaction);
    }
}
