package dev.torc.app.aof;

import dev.torc.copy.Command;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A command in an AOF. Only its first words are on the heap, because a value may have 512 MB.
 *
 * @param start its offset in the file
 * @param head the first words, including the name
 * @param tailWords how many further words there are, from the offset {@code tailStart} to {@code end}
 */
record AofCommand(long start, List<byte[]> head, int tailWords, long tailStart, long end) {
    /** Unix milliseconds have had this many digits since 2001, and no relative TTL is that long. */
    private static final int TIMESTAMP_DIGITS = 13;

    String name() {
        return word(0);
    }

    /** Returns a word in upper case, or an empty text if it is not in the head. */
    String word(int index) {
        return index < head.size() ? Command.word(head, index) : "";
    }

    /** Whether the command stores the current time, or a time that depends on it. */
    boolean readsClock() {
        return switch (name()) {
            case "XCLAIM", "XIDMPRECORD", "EVAL", "EVALSHA" -> true;
            case "XGROUP" -> word(1).equals("CREATECONSUMER");
            case "RESTORE", "RESTORE-ASKING" -> !word(2).equals("0") && word(2).length() < TIMESTAMP_DIGITS;
            default -> new Command(0, head, List.of()).hasRelativeExpiry();
        };
    }

    /** Returns the keys of a command that {@link #readsClock}. */
    List<byte[]> keys() {
        return switch (name()) {
            case "EVAL", "EVALSHA" -> words(3, word(2).matches("\\d{1,9}") ? Integer.parseInt(word(2)) : 0);
            case "XGROUP" -> words(2, 1);
            default -> words(1, 1);
        };
    }

    private List<byte[]> words(int first, int count) {
        return head.stream().skip(first).limit(count).toList();
    }

    boolean hasIdempotentId() {
        return option("IDMP") > 0 || option("IDMPAUTO") > 0;
    }

    /**
     * Removes the options that Redis logs but would refuse from a client: LIMIT on a trim that it has made exact, and
     * an idempotent ID beside the entry's actual ID.
     */
    List<byte[]> executableHead() {
        return without("LIMIT", 2).without("IDMPAUTO", 2).without("IDMP", 3).head;
    }

    private AofCommand without(String option, int words) {
        int at = option(option);
        if (at == 0) {
            return this;
        }
        List<byte[]> rest = Stream.concat(head.stream().limit(at), head.stream().skip((long) at + words))
                .toList();
        return new AofCommand(start, rest, tailWords, tailStart, end);
    }

    /** Returns the position of an option of XADD or XTRIM, or 0. */
    private int option(String option) {
        if (!name().equals("XADD") && !name().equals("XTRIM")) {
            return 0;
        }
        int at = 2;
        while (!word(at).equals(option)) {
            switch (word(at)) {
                case "NOMKSTREAM", "KEEPREF", "DELREF", "ACKED" -> at++;
                case "LIMIT", "IDMPAUTO" -> at += 2;
                case "IDMP" -> at += 3;
                case "MAXLEN", "MINID" -> at += Set.of("=", "~").contains(word(at + 1)) ? 3 : 2;
                default -> {
                    return 0;
                }
            }
        }
        return at;
    }
}
