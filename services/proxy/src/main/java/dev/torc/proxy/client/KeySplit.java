package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.proxy.hotkeys.WrittenKeys;
import dev.torc.proxy.merge.Merge;
import dev.torc.proxy.merge.Merges;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.resp.Encoder;

/** Iterates over the parts of a command like MGET, one for each group of keys. Valid while its words are. */
final class KeySplit {
    private final CommandSpec spec;
    private final CommandWords words;
    private final KeyGroups keys;
    private final long[] sorted;
    private final Merge merge;

    /** The current part is this range of {@link #sorted}. */
    private int from;

    private int to;

    /** @param keys has just found that the command has {@linkplain KeyGroups#SEVERAL several} groups */
    KeySplit(Client client, CommandSpec spec, CommandWords words, KeyGroups keys) {
        this.spec = spec;
        this.words = words;
        this.keys = keys;
        this.sorted = keys.sorted(words, client);
        int[] partOfKey = new int[sorted.length];
        int part = 0;
        for (int i = 1; i < sorted.length; i++) {
            part += groupAt(i) == groupAt(i - 1) ? 0 : 1;
            partOfKey[(int) sorted[i]] = part;
        }
        this.merge = Merges.ofKeys(spec, client.loop().memory().pool(), part + 1, partOfKey);
    }

    /** Whether each key has all of its arguments, such as the value in MSET. */
    static boolean isComplete(CommandSpec spec, CommandWords words) {
        return (words.count() - spec.firstKey() - trailing(spec)) % spec.keyStep() == 0;
    }

    /** Returns the number of arguments after all keys, such as the path in JSON.MGET. */
    private static int trailing(CommandSpec spec) {
        return -spec.lastKey() - 1;
    }

    /** Returns what combines the replies to the parts, in their order. */
    Merge merge() {
        return merge;
    }

    /** Moves to the next part. Returns false if there is none. */
    boolean next() {
        from = to;
        while (to < sorted.length && groupAt(to) == groupAt(from)) {
            to++;
        }
        return to > from;
    }

    int group() {
        return groupAt(from);
    }

    /** Appends the current part as a command. */
    Encoder encode(Encoder encoder) {
        int step = spec.keyStep();
        encoder.command(spec.firstKey() + (to - from) * step + trailing(spec)).words(words, 0, spec.firstKey());
        for (int i = from; i < to; i++) {
            int at = keys.position((int) sorted[i]);
            encoder.words(words, at, at + step);
        }
        return encoder.words(words, words.count() - trailing(spec), words.count());
    }

    /** Returns the hashes of the current part's keys if the command writes them. */
    int[] written() {
        if (spec.isReadonly()) {
            return WrittenKeys.NONE;
        }
        int[] hashes = new int[to - from];
        for (int i = from; i < to; i++) {
            int at = keys.position((int) sorted[i]);
            hashes[i - from] = WrittenKeys.hash(words.address(at), words.length(at));
        }
        return hashes;
    }

    private int groupAt(int i) {
        return (int) (sorted[i] >> 32);
    }
}
