package dev.torc.commands.feature.shield;

import dev.torc.protocol.text.Glob;
import dev.torc.settings.ShieldRule;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** A rule in force on this server, with what it has learnt and counted. Any thread. */
public final class ActiveRule {
    /** What is counted for a rule. */
    public enum Figure {
        /** Readers that were told to load, by a real miss or an early one. */
        LOADS,
        /** SETs that were not kept, because their value may be older than a delete. */
        DROPPED_SETS,
        /** Readers that got a miss before the key expired. */
        EARLY_REFRESHES,
        /** Readers that waited, and got the value of another client's load. */
        SAVED_LOADS,
        /** Readers that waited, and had to load all the same. */
        VAIN_WAITS,
        /** Keys whose loads were forgotten for lack of room. A delete keeps such a key out for the rule's time. */
        FORGOTTEN_KEYS
    }

    final LoadHistory history = new LoadHistory();
    private final byte[] pattern;

    /** The pattern up to its first special character. */
    private final byte[] prefix;

    private final LongAdder[] figures =
            Stream.generate(LongAdder::new).limit(Figure.values().length).toArray(LongAdder[]::new);
    private volatile ShieldRule rule;

    ActiveRule(ShieldRule rule) {
        this.rule = rule;
        this.pattern = rule.pattern().getBytes(StandardCharsets.ISO_8859_1);
        this.prefix = rule.pattern().split("[*?\\[\\\\]", 2)[0].getBytes(StandardCharsets.ISO_8859_1);
    }

    public ShieldRule rule() {
        return rule;
    }

    /** Takes other options for the same pattern. */
    void rule(ShieldRule to) {
        rule = to;
    }

    boolean matches(long key, int length) {
        return Glob.matches(pattern, key, length, false);
    }

    /** Returns whether a key of this rule may begin with a byte. */
    boolean mayBeginWith(byte first) {
        return prefix.length == 0 || prefix[0] == first;
    }

    /** Returns whether a key of this rule may match another pattern too. */
    boolean mayOverlap(byte[] other) {
        return Glob.mayBeginWith(other, prefix);
    }

    void count(Figure figure) {
        figures[figure.ordinal()].increment();
    }

    public long figure(Figure figure) {
        return figures[figure.ordinal()].sum();
    }

    /** Returns how many milliseconds a load usually takes, or 0 if none has ended. */
    public long usualLoadMs() {
        return history.usualMs();
    }
}
