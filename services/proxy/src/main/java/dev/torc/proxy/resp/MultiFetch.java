package dev.torc.proxy.resp;

import dev.torc.commands.call.spec.CommandSpec;

/**
 * What sets MFETCH apart from MGET in the proxy. It stands for many FETCH or GET commands, and is treated like them.
 */
public final class MultiFetch {
    private MultiFetch() {}

    /** Whether a command stands for FETCH, which no replica answers. */
    public static boolean standsForFetch(CommandSpec spec, CommandWords words) {
        return spec.name().equals("mfetch") && words.is(1, "fresh");
    }

    /** Whether a command stands for GET, which also asks the former pool during a {@link WarmUp}. */
    public static boolean standsForGet(CommandSpec spec, CommandWords words) {
        return spec.name().equals("mfetch") && words.is(1, "any");
    }

    /** Returns the reply that tells the client to ask for each key alone. */
    public static byte[] askAlone(CommandWords words, boolean resp3) {
        Answer answer = new Answer(resp3).array(2 * (words.count() - 2));
        for (int i = 2; i < words.count(); i++) {
            answer.nullValue().nullValue();
        }
        return answer.bytes();
    }
}
