package dev.torc.settings;

import dev.torc.protocol.text.Numbers;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/** {@code objectives}: what a team promises to those who use the cache. */
public final class ObjectivesSetting extends WordsSetting<List<ObjectivesSetting.Objective>> {
    /** What can be promised. */
    public enum Kind {
        /** Percent of commands that the server does not refuse for its own reasons. */
        AVAILABILITY("availability", 100),
        /** Percent of look-ups that find their key. */
        HIT_RATIO("hit-ratio", 100),
        /** Microseconds in which 99 of 100 commands are done. Latencies are kept up to a second. */
        P99("p99", 1_000_000);

        private final String word;
        private final double below;

        Kind(String word, double below) {
            this.word = word;
            this.below = below;
        }

        public String word() {
            return word;
        }
    }

    /** @param value in the kind's unit */
    public record Objective(Kind kind, double value) {}

    ObjectivesSetting(Spec spec) {
        super(spec, List.of());
    }

    @Override
    List<Objective> parse(List<String> given) throws InvalidValueException {
        List<String> words = listed(given);
        if (words.size() % 2 != 0) {
            throw invalid();
        }
        List<Objective> objectives = new ArrayList<>();
        for (int i = 0; i < words.size(); i += 2) {
            Kind kind = kind(words.get(i));
            double value = Numbers.parseDouble(words.get(i + 1));
            if (!(value > 0 && value < kind.below) || objectives.stream().anyMatch(other -> other.kind == kind)) {
                throw invalid();
            }
            objectives.add(new Objective(kind, value));
        }
        return List.copyOf(objectives);
    }

    private static Kind kind(String word) throws InvalidValueException {
        for (Kind kind : Kind.values()) {
            if (kind.word.equalsIgnoreCase(word)) {
                return kind;
            }
        }
        throw invalid();
    }

    private static InvalidValueException invalid() {
        return new InvalidValueException(
                "Invalid objectives (expected: some of availability PERCENT, hit-ratio PERCENT,"
                        + " p99 MICROSECONDS, as in: availability 99.9 hit-ratio 90 p99 2000)");
    }

    @Override
    List<String> words(List<Objective> shown) {
        List<String> texts = new ArrayList<>();
        for (Objective objective : shown) {
            texts.add(objective.kind.word);
            texts.add(BigDecimal.valueOf(objective.value).stripTrailingZeros().toPlainString());
        }
        return texts;
    }

    @Override
    void rewrite(Rewriter rewriter) {
        rewriter.line(name(), value().isEmpty() ? "\"\"" : text(), !value().isEmpty());
    }
}
