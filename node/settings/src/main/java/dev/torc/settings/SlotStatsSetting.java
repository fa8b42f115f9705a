package dev.torc.settings;

import java.util.List;

/** {@code cluster-slot-stats-enabled}: yes, no, or any of cpu, net and mem. */
public final class SlotStatsSetting extends ChoiceSetting {
    private volatile boolean countsCommands;

    SlotStatsSetting(Spec spec) {
        super(spec, true, "no", "no", "yes", "cpu", "net", "mem");
    }

    /** Whether the figures of cpu, net or mem are wanted. */
    public boolean shows(String word) {
        return is("yes") || is(word);
    }

    /** Whether the time and the bytes of each command are wanted. Every command asks, so this is one read. */
    public boolean countsCommands() {
        return countsCommands;
    }

    @Override
    void store(List<String> words) {
        super.store(words);
        countsCommands = shows("cpu") || shows("net");
    }
}
