package dev.torc.commands.call;

import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Flags by which a script or function tells when it may run. */
public enum ScriptFlag {
    NO_WRITES("no-writes"),
    /** The script may write although memory is full. */
    ALLOW_OOM("allow-oom"),
    /** The script may run on a replica without a link to its primary. */
    ALLOW_STALE("allow-stale"),
    NO_CLUSTER("no-cluster"),
    ALLOW_CROSS_SLOT_KEYS("allow-cross-slot-keys");

    private final String text;

    ScriptFlag(String text) {
        this.text = text;
    }

    /** Returns the name that scripts use. */
    public String text() {
        return text;
    }

    /** Returns the flag with this name, or null. */
    public static @Nullable ScriptFlag of(String name) {
        for (ScriptFlag flag : values()) {
            if (flag.text.equals(name)) {
                return flag;
            }
        }
        return null;
    }

    public static Set<ScriptFlag> none() {
        return EnumSet.noneOf(ScriptFlag.class);
    }
}
