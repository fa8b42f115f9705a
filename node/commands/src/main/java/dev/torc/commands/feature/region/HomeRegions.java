package dev.torc.commands.feature.region;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CarriedTypes;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyFlag;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.store.types.ListType;
import dev.torc.store.types.StreamType;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Refuses writes to keys that another region has as its own. Lists and streams of several regions cannot be merged:
 * they need such a home. One per event loop.
 */
final class HomeRegions {
    private static final KeyFlag[] WRITES = {KeyFlag.OW, KeyFlag.RM, KeyFlag.UPDATE, KeyFlag.INSERT, KeyFlag.DELETE};
    private static final int SHOWN_BYTES = 100;

    private HomeRegions() {}

    /** Returns the error to reply to a command that writes, or null if it may run. */
    static @Nullable String refusal(Call call, RegionConfig config) {
        if (SwappedKeys.areAskedFor(call)) {
            return refusalOfSwap(config);
        }
        CommandSpec spec = call.spec();
        boolean needsHome = spec.group().equals("list")
                || spec.group().equals("stream")
                || CarriedTypes.find(spec, call, type -> type instanceof ListType || type instanceof StreamType)
                        != null;
        if (config.homes().isEmpty() && !needsHome
                || call.db() != RegionCommands.DB
                || spec.group().equals("region")) {
            return null;
        }
        KeyPositions keys = call.keys();
        for (int i = 0; i < keys.count(); i++) {
            if (!isWritten(keys, i)) {
                continue;
            }
            long key = call.address(keys.position(i));
            int length = call.length(keys.position(i));
            String home = config.home(key, length);
            if (home == null && needsHome && config.isReplicated(key, length)) {
                return "HOME lists and streams of several regions cannot be merged (expected: region-homes says which"
                        + " region writes " + shown(call.bytes(keys.position(i))) + ")";
            }
            if (home != null && !home.equals(config.name())) {
                return "HOME " + home + " is the only region that may write " + shown(call.bytes(keys.position(i)))
                        + " (this is " + config.name() + ")";
            }
        }
        return null;
    }

    private static @Nullable String refusalOfSwap(RegionConfig config) {
        for (RegionConfig.HomePattern home : config.homes()) {
            if (!config.replicated().isEmpty() && !home.region().equals(config.name())) {
                return "HOME " + home.region() + " is the only region that may write " + shown(home.pattern())
                        + ", which SWAPDB would replace (this is " + config.name() + ")";
            }
        }
        return null;
    }

    private static boolean isWritten(KeyPositions keys, int i) {
        for (KeyFlag flag : WRITES) {
            if (keys.has(i, flag)) {
                return true;
            }
        }
        return false;
    }

    private static String shown(byte[] key) {
        String text = new String(key, 0, Math.min(key.length, SHOWN_BYTES), StandardCharsets.ISO_8859_1)
                .replaceAll("\\p{Cntrl}", "?");
        return "'" + text + (key.length > SHOWN_BYTES ? "...'" : "'");
    }
}
