package dev.torc.commands.call.spec;

import dev.torc.memory.Memory;
import dev.torc.protocol.text.QuotedWords;

/**
 * Finds the keys among any command's arguments by its key specs, or by own rules for the few commands whose specs are
 * incomplete or vague. The command may be invalid; there are no keys if they cannot be told.
 *
 * <p>Rights, slots and locks go by the result, and a handler gets no other key. So a fault here makes a command fail,
 * but lets it pass no check.
 */
public final class KeyFinder {
    private static final int READ_FLAGS = KeyFlag.bitsOf(KeyFlag.RO, KeyFlag.ACCESS);
    private static final int STORE_FLAGS = KeyFlag.bitsOf(KeyFlag.OW, KeyFlag.UPDATE);
    private static final int SET_GET_FLAGS = KeyFlag.bitsOf(KeyFlag.RW, KeyFlag.ACCESS, KeyFlag.UPDATE);
    private static final int MIGRATE_FLAGS = KeyFlag.bitsOf(KeyFlag.RW, KeyFlag.ACCESS, KeyFlag.DELETE);

    private KeyFinder() {}

    /**
     * Finds the keys of a command, in the order of its specs. Its number of arguments may be wrong.
     *
     * @param spec the command, or the subcommand if it has any
     * @param keys gets the result
     * @return whether there are any
     */
    public static boolean find(CommandSpec spec, Arguments args, KeyPositions keys) {
        keys.clear();
        if (needsRule(spec)) {
            findByRule(spec, args, keys);
        } else if (!findBySpecs(spec, args, keys)) {
            keys.clear();
        }
        return keys.count() > 0;
    }

    /**
     * Whether the specs do not tell a command's keys for certain. A keyword does not, because it may be missing, come
     * twice, or be the value of another option.
     */
    private static boolean needsRule(CommandSpec spec) {
        for (int i = 0; i < spec.keySpecs().size(); i++) {
            KeySpec key = spec.keySpecs().get(i);
            if (!(key.begin() instanceof KeySpec.Index) || key.has(KeyFlag.VARIABLE_FLAGS)) {
                return true;
            }
        }
        return false;
    }

    /** Finds keys by the specs. Returns false if one of them does not lead to keys. */
    private static boolean findBySpecs(CommandSpec spec, Arguments args, KeyPositions keys) {
        for (int i = 0; i < spec.keySpecs().size(); i++) {
            KeySpec key = spec.keySpecs().get(i);
            if (key.has(KeyFlag.NOT_KEY)) {
                continue;
            }
            int start = ((KeySpec.Index) key.begin()).position();
            // A switch on types would generate a class during a server's first command with keys, which takes 10 ms.
            boolean found = key.find() instanceof KeySpec.Range range
                    ? addRange(range, start, key.flags(), args, keys)
                    : key.find() instanceof KeySpec.KeyNum keyNum && addCounted(keyNum, start, key.flags(), args, keys);
            if (!found) {
                return false;
            }
        }
        return true;
    }

    private static boolean addRange(KeySpec.Range range, int first, int flags, Arguments args, KeyPositions keys) {
        if (range.lastKey() < 0 && first == args.count()) {
            return true; // a list of keys may be empty, as the sources of PFMERGE
        }
        int last;
        if (range.lastKey() >= 0) {
            last = first + range.lastKey();
        } else if (range.limit() == 0) {
            last = args.count() + range.lastKey();
        } else {
            last = first + (args.count() - first) / range.limit() + range.lastKey();
        }
        return add(first, last, range.step(), flags, args, keys);
    }

    private static boolean addCounted(KeySpec.KeyNum keyNum, int start, int flags, Arguments args, KeyPositions keys) {
        if (start + keyNum.countAt() >= args.count()) {
            return false;
        }
        int count = parseCount(args, start + keyNum.countAt());
        int first = start + keyNum.firstKey();
        return count > 0 && add(first, first + (count - 1) * keyNum.step(), keyNum.step(), flags, args, keys);
    }

    private static boolean add(int first, int last, int step, int flags, Arguments args, KeyPositions keys) {
        if (last >= args.count() || last < first || first >= args.count()) {
            return false;
        }
        for (int i = first; i <= last; i += step) {
            keys.add(i, flags);
        }
        return true;
    }

    /**
     * Reads a number of keys as C's {@code atoi} does: after blanks and a plus, up to the first character that is no
     * digit. Returns -1 if there cannot be so many. The command itself is stricter.
     */
    private static int parseCount(Arguments args, int i) {
        int at = 0;
        int length = args.length(i);
        while (at < length && QuotedWords.isSpace(byteAt(args, i, at))) {
            at++;
        }
        at += at < length && byteAt(args, i, at) == '+' ? 1 : 0;
        int count = 0;
        for (; at < length; at++) {
            int digit = byteAt(args, i, at) - '0';
            if (digit < 0 || digit > 9) {
                return count;
            }
            if (count > args.count()) {
                return -1;
            }
            count = count * 10 + digit;
        }
        return count;
    }

    private static int byteAt(Arguments args, int i, int at) {
        return Memory.getUnsignedByte(args.address(i) + at);
    }

    private static void findByRule(CommandSpec spec, Arguments args, KeyPositions keys) {
        switch (spec.fullName()) {
            case "set" -> keys.add(1, args.indexOf("get", 3) >= 0 ? SET_GET_FLAGS : STORE_FLAGS);
            case "bitfield" -> keys.add(1, onlyReadsFields(args) ? READ_FLAGS : SET_GET_FLAGS);
            case "delex" -> keys.add(1, KeyFlag.bitsOf(args.count() > 2 ? KeyFlag.RW : KeyFlag.RM, KeyFlag.DELETE));
            case "sort" -> findSortKeys(args, keys);
            case "sort_ro" -> keys.add(1, READ_FLAGS);
            case "xread", "xreadgroup" -> findStreams(args, keys);
            case "migrate" -> findMigrateKeys(args, keys);
            case "georadius" -> findGeoKeys(args, 6, keys);
            case "georadiusbymember" -> findGeoKeys(args, 5, keys);
            default -> throw new IllegalStateException(spec + " needs a rule that finds its keys");
        }
    }

    private static boolean onlyReadsFields(Arguments args) {
        for (int i = 2; i < args.count(); i++) {
            int left = args.count() - i - 1;
            if (args.is(i, "get") && left >= 2) {
                i += 2;
            } else if (args.is(i, "overflow") && left >= 1) {
                i++;
            } else {
                return false;
            }
        }
        return true;
    }

    /** Finds the sorted key, and that of the last STORE. */
    private static void findSortKeys(Arguments args, KeyPositions keys) {
        keys.add(1, READ_FLAGS);
        int store = SortOptions.destination(args);
        if (store != 0) {
            keys.add(store, STORE_FLAGS);
        }
    }

    /** Finds the first half of the words behind STREAMS. */
    private static void findStreams(Arguments args, KeyPositions keys) {
        int i = 1;
        while (i < args.count() && !args.is(i, "streams")) {
            i += args.is(i, "group") ? 3 : args.is(i, "count") || args.is(i, "block") ? 2 : 1;
        }
        add(i + 1, i + (args.count() - i - 1) / 2, 1, READ_FLAGS, args, keys);
    }

    /** Finds the searched key, and those of the last STORE and STOREDIST. */
    private static void findGeoKeys(Arguments args, int firstOption, KeyPositions keys) {
        keys.add(1, READ_FLAGS);
        int places = 0;
        int distances = 0;
        for (int i = firstOption; i + 1 < args.count(); i++) {
            if (args.is(i, "store")) {
                places = ++i;
            } else if (args.is(i, "storedist")) {
                distances = ++i;
            }
        }
        if (places != 0) {
            keys.add(places, STORE_FLAGS);
        }
        if (distances != 0) {
            keys.add(distances, STORE_FLAGS);
        }
    }

    /** Finds the key of MIGRATE's plain form, or those behind KEYS if it is empty. Both together are an error. */
    private static void findMigrateKeys(Arguments args, KeyPositions keys) {
        int first = 3;
        int last = 3;
        for (int i = 6; i < args.count(); i++) {
            if (args.is(i, "keys")) {
                if (args.length(3) > 0) {
                    return;
                }
                first = i + 1;
                last = args.count() - 1;
                break;
            }
            if (args.is(i, "auth")) {
                i++;
            } else if (args.is(i, "auth2")) {
                i += 2;
            }
        }
        add(first, last, 1, MIGRATE_FLAGS, args, keys);
    }
}
