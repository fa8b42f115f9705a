package dev.torc.commands.call;

import dev.torc.commands.call.state.StateKey;

/** The time that TIME tells. It stands still in a script, from the first time that the script asks. One per loop. */
public final class ScriptClock {
    private static final StateKey<Call, ScriptClock> KEY = new StateKey<>(ScriptClock::new);
    private static final long NOT_READ = -1;

    private final Call call;
    private long micros = NOT_READ;

    private ScriptClock(Call call) {
        this.call = call;
    }

    public static ScriptClock of(Call call) {
        return call.states().get(KEY);
    }

    public void scriptBegins() {
        micros = NOT_READ;
    }

    /** Returns Unix microseconds. */
    public long wallMicros() {
        if (micros == NOT_READ || !call.inScript()) {
            micros = call.server().wallMicros();
        }
        return micros;
    }
}
