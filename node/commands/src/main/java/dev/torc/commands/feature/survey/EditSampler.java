package dev.torc.commands.feature.survey;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.state.StateKey;
import dev.torc.protocol.kinds.KindCounter;
import dev.torc.store.hashing.Key;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells the survey of one event loop's writes that no cache makes: INCR, LPUSH and the like. It looks at the first ones
 * of each second, and then at a few.
 */
public final class EditSampler {
    private static final StateKey<Call, EditSampler> KEY = new StateKey<>(EditSampler::new);

    /** Makes a server's survey follow the setting, from when the first loop begins. */
    private static final StateKey<ServerState, Boolean> IS_STARTED = new StateKey<>(server -> {
        server.settings().memory.hitCurve.onChange(() -> {
            LoadSurvey.restart(server);
            return null;
        });
        LoadSurvey.restart(server);
        return true;
    });

    private static final int ALL_A_SECOND = 200;

    /** Of further writes, one in so many is looked at. It is a prime, so that no short cycle of commands hides one. */
    private static final int PERIOD = 1_021;

    private static final Set<String> EDITS =
            Set.of("incr", "incrby", "incrbyfloat", "increx", "decr", "decrby", "append", "setrange", "getdel");
    private static final Set<String> EDITED_GROUPS = Set.of("bitmap", "hyperloglog");
    private static final Set<String> OTHER_TYPES =
            Set.of("hash", "list", "set", "sorted-set", "geo", "stream", "bloom");

    private final Call call;

    /** The commands that have run, and what each is a sign of, by their indexes. */
    private boolean[] isKnown = {};

    private @Nullable KindCounter[] signs = {};
    private long second;
    private int writes;

    private EditSampler(Call call) {
        this.call = call;
        call.server().states().get(IS_STARTED);
    }

    public static EditSampler of(Call call) {
        return call.states().get(KEY);
    }

    /** Notes that the call's command has run, which may write. */
    public void wrote(CommandSpec spec) {
        int index = spec.index();
        if (index >= isKnown.length || !isKnown[index]) {
            learn(spec);
        }
        if (signs[index] instanceof KindCounter sign
                && isDue()
                && call.keys(spec).count() > 0) {
            int key = call.keys(spec).position(0);
            note(call.address(key), call.length(key), sign);
        }
    }

    /** Notes a change in place that no command's name tells: by memcached's protocol, or of a document's part. */
    public void edited(Key key) {
        if (isDue()) {
            note(key.address(), key.length(), KindCounter.EDITS);
        }
    }

    private void learn(CommandSpec spec) {
        int size = Math.max(signs.length, spec.index() + 1);
        isKnown = Arrays.copyOf(isKnown, size);
        signs = Arrays.copyOf(signs, size);
        isKnown[spec.index()] = true;
        boolean edits = EDITS.contains(spec.name()) || EDITED_GROUPS.contains(spec.group());
        boolean isOther = OTHER_TYPES.contains(spec.group());
        signs[spec.index()] = edits ? KindCounter.EDITS : isOther ? KindCounter.OTHER_TYPES : null;
    }

    private boolean isDue() {
        if (call.nowMs() >> 10 != second) {
            second = call.nowMs() >> 10;
            writes = 0;
        }
        return ++writes <= ALL_A_SECOND || writes % PERIOD == 0;
    }

    private void note(long key, int length, KindCounter sign) {
        if (LoadSurvey.of(call.keyspace()) instanceof LoadSurvey survey) {
            survey.kinds.of(key, length).add(sign, 1);
        }
    }
}
