package dev.torc.commands.feature.shield;

import dev.torc.protocol.kinds.RuleWarnings;
import dev.torc.protocol.text.Glob;
import dev.torc.settings.ShieldRule;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** A rule in force on this server, with what it has learnt and counted. Any thread. */
public final class ActiveRule {
    /** What is counted for a rule. */
    public enum Counter {
        LOADS("Readers that were told to load, by a real miss or an early one"),
        DROPPED_SETS("SETs that were not kept, because their value may be older than a delete"),
        EARLY_REFRESHES("Readers that got a miss before the key expired"),
        SAVED_LOADS("Readers that waited, and got the value of another client's load"),
        VAIN_WAITS("Readers that waited, and still had to load"),

        FORGOTTEN_KEYS("Keys whose loads were forgotten for lack of room"),
        PROVISIONAL_SETS("Values that were stored shortly after a change, and expire when the window closes"),
        SLOW_LOADS("Loads that took longer than the window"),
        UNPROTECTED_WRITES("Writes to hashes and other types that the shield does not protect");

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

    private static final long CHECK_INTERVAL_MS = 100;
    private static final long WARNING_INTERVAL_MS = 600_000;

    final LoadHistory history = new LoadHistory();
    final LearnedWindow window;

    /** When any key of this rule may have changed without a record in {@link GroupChanges}, or 0. */
    volatile long allChangedMs;

    /** When KEYS or SCAN last looked for keys of this rule, or 0. */
    volatile long listedMs;

    private volatile long nextCheckMs;
    private int loggedWarnings;
    private long nextRepeatMs;

    private final byte[] pattern;

    /** The pattern up to its first special character. */
    private final byte[] prefix;

    private final LongAdder[] figures =
            Stream.generate(LongAdder::new).limit(Counter.values().length).toArray(LongAdder[]::new);
    private volatile ShieldRule rule;
    private volatile Source source = Source.SETTING;

    ActiveRule(ShieldRule rule, LongSupplier clock) {
        this.window = new LearnedWindow(clock);
        this.rule = rule;
        this.pattern = rule.pattern().getBytes(StandardCharsets.ISO_8859_1);
        this.prefix = rule.pattern().split("[*?\\[\\\\]", 2)[0].getBytes(StandardCharsets.ISO_8859_1);
    }

    public ShieldRule rule() {
        return rule;
    }

    boolean isAdaptive() {
        return rule.isAdaptive();
    }

    /** Returns how long a load may take, which is also how long values are provisional after a change. */
    int windowMs() {
        ShieldRule now = rule;
        return now.isAdaptive() ? window.ms() : now.withinMs();
    }

    /** Returns how long after a miss readers expect its SET. */
    long patienceMs() {
        return Math.min(history.longestMs(), windowMs());
    }

    /** Returns the warnings that are to be logged now. */
    List<String> dueWarnings(long nowMs) {
        return nowMs < nextCheckMs ? List.of() : checkWarnings(nowMs);
    }

    private synchronized List<String> checkWarnings(long nowMs) {
        nextCheckMs = nowMs + CHECK_INTERVAL_MS;
        List<String> warnings = RuleWarnings.of(
                rule.pattern(),
                isAdaptive(),
                word -> figure(Counter.valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_'))));
        if (warnings.size() <= loggedWarnings && nowMs < nextRepeatMs) {
            return List.of();
        }
        loggedWarnings = warnings.size();
        nextRepeatMs = nowMs + WARNING_INTERVAL_MS;
        return warnings;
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
}
