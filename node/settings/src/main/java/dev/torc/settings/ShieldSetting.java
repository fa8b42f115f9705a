package dev.torc.settings;

import java.util.ArrayList;
import java.util.List;

/** {@code shield}: the {@link ShieldRule}s that this server brings along. In a cluster they hold on all nodes. */
public final class ShieldSetting extends WordsSetting<List<ShieldRule>> {
    ShieldSetting(Spec spec) {
        super(spec, List.of());
    }

    @Override
    List<ShieldRule> parse(List<String> words) throws InvalidValueException {
        return ShieldRule.parse(words.stream().filter(word -> !word.isEmpty()).toList());
    }

    /** Reads a line of a file. Lines add up, and {@code shield ""} clears the list. */
    @Override
    List<ShieldRule> parseLoaded(List<String> words) throws InvalidValueException {
        List<ShieldRule> added = parse(words);
        List<String> all = new ArrayList<>(added.isEmpty() ? List.of() : words(value()));
        all.addAll(words(added));
        return parse(all);
    }

    @Override
    List<String> words(List<ShieldRule> shown) {
        return shown.stream().flatMap(rule -> rule.words().stream()).toList();
    }

    @Override
    void rewrite(Rewriter rewriter) {
        if (rewriter.isLast(name())) { // the empty value removes the rules of included files
            rewriter.line(name(), "\"\"", true);
        }
        super.rewrite(rewriter);
    }
}
