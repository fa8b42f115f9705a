package dev.torc.commands.feature.combinations;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.feature.combinations.Combination.Need;
import dev.torc.commands.feature.combinations.CombinationTable.Start;
import dev.torc.memory.Memory;
import dev.torc.store.hashing.Identifiers;
import dev.torc.store.prefixes.PrefixReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * The keys that one command uses together, and their lookup in the table. One object serves all commands of an event
 * loop, and allocates only for a command with more keys than any before it.
 */
final class UsedKeys {
    /** One byte more than a pattern has, so that a longer name equals none. */
    static final int NAME_BYTES = NamePattern.MAX_BYTES + 1;

    private static final int USUAL_KEYS = 16;
    private static final int MAX_KEPT_KEYS = 1 << 14;
    private static final int MAX_PATTERNS = 128;

    private final byte[] name = new byte[NAME_BYTES];
    private final PrefixReader prefixes = new PrefixReader();
    private final BitSet candidates = new BitSet();
    private final BitSet scratch = new BitSet();
    private long[] addresses = new long[USUAL_KEYS];
    private int[] lengths = new int[USUAL_KEYS];
    private int count;

    void clear() {
        if (addresses.length > MAX_KEPT_KEYS) {
            addresses = new long[USUAL_KEYS];
            lengths = new int[USUAL_KEYS];
        }
        count = 0;
    }

    void addKey(long address, int length) {
        if (count == addresses.length) {
            addresses = Arrays.copyOf(addresses, 2 * count);
            lengths = Arrays.copyOf(lengths, 2 * count);
        }
        addresses[count] = address;
        lengths[count++] = Math.min(length, NAME_BYTES);
    }

    /** Adds a key and its hash tag, because a rule for either decides where the key is. */
    void addKeyAndTag(long address, int length) {
        addKey(address, length);
        int open = indexOf('{', address, 0, length);
        int close = indexOf('}', address, open + 1, length);
        if (close < length && close > open + 1) {
            addKey(address + open + 1, close - open - 1);
        }
    }

    private static int indexOf(char wanted, long address, int from, int length) {
        int at = from;
        while (at < length && Memory.getByte(address + at) != wanted) {
            at++;
        }
        return at;
    }

    /** Removes the keys that have no opening brace, and therefore no hash tag. */
    void keepTagged() {
        int kept = 0;
        for (int i = 0; i < count; i++) {
            if (lengths[i] == NAME_BYTES
                    || Memory.toLatin1(addresses[i], lengths[i]).contains("{")) {
                addresses[kept] = addresses[i];
                lengths[kept++] = lengths[i];
            }
        }
        count = kept;
    }

    boolean isEmpty() {
        return count == 0;
    }

    boolean areKnown(CombinationTable table, int db, Need need) {
        table.select(candidates, db, need);
        for (int i = 0; i < count && !candidates.isEmpty(); i++) {
            Memory.copy(addresses[i], name, 0, lengths[i]);
            table.narrow(candidates, name, lengths[i], startOf(addresses[i], lengths[i], table), scratch);
        }
        return !candidates.isEmpty();
    }

    private Start startOf(long key, int length, CombinationTable table) {
        if (Identifiers.begin(key, length)) {
            return Start.IDENTIFIER;
        }
        return table.hasUnprefixed() && !prefixes.hasPrefix(key, length) ? Start.UNPREFIXED : Start.OTHER;
    }

    static String describe(Client client) {
        return Combination.client(
                client.connection().remoteAddress(), client.name(), client.user(), client.libraryName());
    }

    Combination toCombination(int db, Need need, String command, Client client) {
        Combination all =
                new Combination(db, need, count == 0 ? List.of(NamePattern.ALL) : List.of(), command, describe(client));
        for (int from = 0; from < count; from += MAX_PATTERNS) {
            List<NamePattern> more = new ArrayList<>();
            for (int i = from; i < Math.min(count, from + MAX_PATTERNS); i++) {
                more.add(pattern(i, need));
            }
            all = Coarsening.fit(all.with(more), MAX_PATTERNS);
        }
        return all;
    }

    private NamePattern pattern(int i, Need need) {
        String text = Memory.toLatin1(addresses[i], lengths[i]);
        return need == Need.SPEED ? NamePattern.key(text) : NamePattern.of(text);
    }
}
