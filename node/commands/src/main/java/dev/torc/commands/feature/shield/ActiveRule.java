package dev.torc.commands.feature.shield;

import dev.torc.protocol.text.Glob;
import dev.torc.settings.ShieldRule;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** A rule in force on this server, with what it has learnt and counted. Any thread. */
public final class ActiveRule {
    /** What is counted for a rule. */
    public enum Counter {
        LOADS("Readers that were told to load, by a real miss or an early one"),
        DROPPED_SETS("SETs that were not kept, because their value may be older than a delete"),
        EARLY_REFRESHES("Readers that got a miss before the key expired"),
        SAVED_LOADS("Readers that waited, and got the value of another client's load"),
        VAIN_WAITS("Readers that waited, and had to load all the same"),
        /** A delete keeps such a key out for the rule's time. */
        FORGOTTEN_KEYS("Keys whose loads were forgotten for lack of room");

        private final String description;

        Counter(String description) {
            this.description = description;
        }

        public String description() {
            return description;
        }

        /** Returns the name of the field in INFO. */
        public String field() {
            return "shield_" + name().toLowerCase(Locale.ROOT);
        }

        /** Returns the name in the reply of SHIELD LIST. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Where a rule comes from. */
    enum Source {
        /** SHIELD ADD has stored it. */
        STORED,
        /** This server's setting {@code shield} has it. */
        SETTING,
        /** The setting of another node of the cluster has it. */
        OTHER_NODE;

        String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    final LoadHistory history = new LoadHistory();
    private final byte[] pattern;

    /** The pattern up to its first special character. */
    private final byte[] prefix;

    private final LongAdder[] figures =
            Stream.generate(LongAdder::new).limit(Counter.values().length).toArray(LongAdder[]::new);
    private volatile ShieldRule rule;
    private volatile Source source = Source.SETTING;

    ActiveRule(ShieldRule rule) {
        this.rule = rule;
        this.pattern = rule.pattern().getBytes(StandardCharsets.ISO_8859_1);
        this.prefix = rule.pattern().split("[*?\\[\\\\]", 2)[0].getBytes(StandardCharsets.ISO_8859_1);
    }

    public ShieldRule rule() {
        return rule;
    }

    Source source() {
        return source;
    }

    /** Takes other options for the same pattern. */
    void rule(ShieldRule to, Source from) {
        rule = to;
        source = from;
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

    void count(Counter figure) {
        figures[figure.ordinal()].increment();
    }

    public long figure(Counter figure) {
        return figures[figure.ordinal()].sum();
    }

    /** Returns how many milliseconds a load usually takes, or 0 if none has ended. */
    public long usualLoadMs() {
        return history.usualMs();
    }
}
