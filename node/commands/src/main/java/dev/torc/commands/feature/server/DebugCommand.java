package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.commands.call.environment.Persistence.ReloadOption;
import dev.torc.commands.data.key.ObjectCommand;
import dev.torc.commands.feature.scripting.RunningScripts;
import dev.torc.protocol.reply.ErrorReply;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.text.Glob;
import dev.torc.protocol.text.Numbers;
import dev.torc.settings.ChoiceSetting;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiFunction;

/** DEBUG: commands for tests of servers. {@code enable-debug-command} allows them. */
final class DebugCommand {
    private static final long PACKED_THRESHOLD_MAX = (1L << 32) - 1;
    private static final long SLEEP_MAX_MS = 3_600_000;
    private static final ErrorReply BAD_RELOAD_OPTION =
            ErrorReply.of("ERR DEBUG RELOAD only supports the MERGE, NOFLUSH and NOSAVE options.");

    private DebugCommand() {}

    static void debug(Call call) {
        ChoiceSetting allowed = call.server().settings().security.enableDebugCommand;
        boolean local = call.client().connection().isLocal();
        if (!allowed.is("yes") && !(allowed.is("local") && local)) {
            throw new CommandException(ServerErrors.protectedCommand("DEBUG", "enable-debug-command"));
        }
        String word = call.text(1).toLowerCase(Locale.ROOT);
        if (word.equals("reload")) {
            reload(call);
        } else if (word.equals("digest-value")) {
            digestValues(call);
        } else if (call.count() == 2) {
            alone(call, word);
        } else if (call.count() == 3) {
            withOne(call, word);
        } else {
            withMore(call, word);
        }
    }

    private static CommandException unknown(Call call) {
        return new CommandException(Errors.wrongSubcommandArity(call.text(1), "DEBUG"));
    }

    /** Whether the call loads the server's files, for which it waits until all other commands have ended. */
    static boolean reloads(Call call) {
        return call.is(1, "reload") || call.is(1, "loadaof");
    }

    private static void alone(Call call, String word) {
        switch (word) {
            case "help" -> DebugHelp.reply(call);
            case "digest" -> digest(call);
            case "loadaof" -> call.reply().okOrError(call.server().persistence().reloadJournal());
            case "change-repl-id", "jmap", "config-rewrite-force-all" ->
                call.reply().ok();
            default -> throw unknown(call);
        }
    }

    private static void withOne(Call call, String word) {
        switch (word) {
            case "sleep" -> sleep(call);
            case "object" -> call.reply().simple(describe(call, 2, (key, record) -> object(call, key, record)));
            case "sdslen" -> call.reply().simple(describe(call, 2, (key, record) -> lengths(call, key, record)));
            case "set-active-expire" -> {
                call.server().activeExpiry(call.is(2, "1"));
                call.reply().ok();
            }
            case "error" -> call.reply().error(call.text(2));
            case "log" -> {
                call.server().log().warn("DEBUG LOG: {}", call.text(2));
                call.reply().ok();
            }
            case "protocol" -> ProtocolSamples.reply(call);
            case "populate" -> populate(call);
            // These switches have no effect in Torc, but tests set them.
            case "quicklist-packed-threshold" -> {
                if (call.isInteger(2) && call.integer(2) >= 0 && call.integer(2) <= PACKED_THRESHOLD_MAX
                        || call.text(2).matches("[0-9]{1,4}([bkm]|kb|mb|gb?)")) {
                    call.reply().ok();
                } else {
                    call.reply().error("ERR argument must be a memory value bigger than 1 and smaller than 4gb");
                }
            }
            case "set-skip-checksum-validation",
                    "pause-cron",
                    "aof-flush-sleep",
                    "dict-resizing",
                    "reply-copy-avoidance" -> call.reply().ok();
            case "set-disable-deny-scripts" -> {
                RunningScripts.of(call.server()).mayDebug(call.is(2, "1"));
                call.reply().ok();
            }
            case "htstats" -> tableStats(call);
            default -> throw unknown(call);
        }
    }

    private static void withMore(Call call, String word) {
        switch (word) {
            case "populate" -> {
                if (call.count() > 5) {
                    throw unknown(call);
                }
                populate(call);
            }
            case "stringmatch-len" -> {
                if (call.count() != 4) {
                    throw unknown(call);
                }
                boolean matches = Glob.matches(call.address(3), call.length(3), call.address(2), call.length(2), false);
                call.reply().integer(matches ? 1 : 0);
            }
            case "htstats" -> tableStats(call); // FULL tells no more
            case "replybuffer" -> call.reply().ok();
            default -> throw unknown(call);
        }
    }

    private static void reload(Call call) {
        Set<ReloadOption> options = EnumSet.noneOf(ReloadOption.class);
        for (int i = 2; i < call.count(); i++) {
            options.add(Options.oneOf(call, i, ReloadOption.values(), BAD_RELOAD_OPTION));
        }
        call.reply().okOrError(call.server().persistence().reload(options));
    }

    private static void digest(Call call) {
        call.keyspace()
                .runAllLocked(() -> call.reply().simple(new DataDigest().ofEverything(call.keyspace(), call.nowMs())));
    }

    private static void digestValues(Call call) {
        DataDigest digest = new DataDigest();
        call.reply().array(call.count() - 2L);
        for (int i = 2; i < call.count(); i++) {
            call.reply().simple(describe(call, i, (key, record) -> digest.ofValue(call.partition(key), record)));
        }
    }

    /** Describes the key in argument {@code i} under its lock. Its record may have expired, or be 0. */
    private static String describe(Call call, int i, BiFunction<Key, Long, String> description) {
        Key key = call.anyKey(i);
        Partition partition = call.partition(key);
        return partition.callLocked(() -> description.apply(key, partition.findDeadOrAlive(call.db(), key)));
    }

    private static void sleep(Call call) {
        double seconds = Numbers.parseDouble(call.address(2), call.length(2));
        if (!Double.isNaN(seconds) && seconds > 0) {
            call.server().process().sleep((long) Math.min(seconds * 1000, SLEEP_MAX_MS));
        }
        call.reply().ok();
    }

    private static String object(Call call, Key key, long record) {
        Partition partition = call.partition(key);
        if (record == 0) {
            throw new CommandException(Errors.NO_SUCH_KEY);
        }
        int state = partition.evictionState(call.db(), key);
        long idle = partition.evictor().idleMs(state, call.nowMs()) / 1000;
        return "Value at:0x" + Long.toHexString(record) + " refcount:1 encoding:"
                + ObjectCommand.encodingName(call, key, record) + " serializedlength:" + Record.stringLength(record)
                + " lru:" + (call.nowMs() / 1000 - idle & 0xFFFFFF) + " lru_seconds_idle:" + idle;
    }

    private static String lengths(Call call, Key key, long record) {
        Partition partition = call.partition(key);
        if (record == 0) {
            throw new CommandException(Errors.NO_SUCH_KEY);
        }
        long layout = Record.layout(record);
        long free = partition.memory().plainBytes(record) - Record.size(layout);
        return "key_sds_len:" + Record.keyLength(layout) + ", key_sds_avail:0, key_zmalloc: "
                + Record.keyLength(layout) + ", val_sds_len:" + Record.stringLength(record)
                + ", val_sds_avail:" + free + ", val_zmalloc: "
                + partition.memory().plainBytes(record);
    }

    private static void tableStats(Call call) {
        if (call.requireInteger(2) < 0 || call.integer(2) >= call.keyspace().databases()) {
            throw new CommandException("ERR Out of range database");
        }
        int db = (int) call.integer(2);
        String text = "[Index]\n keys: " + call.keyspace().size(db) + "\n keys with expiry: "
                + call.keyspace().volatileKeys(db) + "\n";
        call.reply().verbatim("txt", text.getBytes(StandardCharsets.US_ASCII));
    }

    private static void populate(Call call) {
        long count = Options.positive(call, 2);
        String prefix = call.count() > 3 ? call.text(3) : "key";
        int size = 0;
        if (call.count() == 5) {
            size = (int) Options.between(call, 4, 0, Record.VALUE_MAX, Errors.NOT_POSITIVE);
        }
        new DebugPopulate(call, prefix, size).create(count);
        call.reply().ok();
    }
}
