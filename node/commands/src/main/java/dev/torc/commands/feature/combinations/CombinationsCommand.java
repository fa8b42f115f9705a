package dev.torc.commands.feature.combinations;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.feature.combinations.Combination.Need;
import dev.torc.commands.feature.combinations.Refusals.Refusal;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** TORC COMBINATIONS LIST | REFUSED | FORGET id | REPORT db count command client pattern... */
public final class CombinationsCommand {
    private static final int FIRST_PATTERN = 7;

    private CombinationsCommand() {}

    public static void run(Call call) {
        if (call.is(2, "list") && call.count() == 3) {
            List<Combination> all = Combinations.of(call.server()).list();
            call.reply().array(all.size());
            all.forEach(each -> write(each, 0, call.reply()));
        } else if (call.is(2, "refused") && call.count() == 3) {
            listRefused(call);
        } else if (call.is(2, "forget") && call.count() == 4) {
            boolean wasUsed = Combinations.of(call.server()).forget(call.text(3));
            boolean wasRefused = Refusals.of(call.server()).forget(call.text(3));
            call.reply().integer(wasUsed || wasRefused ? 1 : 0);
        } else if (call.is(2, "report") && call.count() > FIRST_PATTERN) {
            report(call);
        } else {
            throw new CommandException(Errors.SYNTAX);
        }
    }

    private static void listRefused(Call call) {
        List<Refusal> all = Refusals.of(call.server()).list();
        Reply reply = call.reply();
        reply.array(all.size());
        for (Refusal each : all) {
            write(each.combination(), 2, reply);
            reply.field("count", each.count());
            reply.field("age", TimeUnit.NANOSECONDS.toSeconds(call.server().nanoTime() - each.lastNs()));
        }
    }

    private static void write(Combination combination, int moreFields, Reply reply) {
        reply.map(6 + moreFields);
        reply.field("id", combination.id());
        reply.field("db", combination.db());
        reply.field("need", combination.need().word());
        reply.field("command", combination.command());
        reply.field("client", combination.client());
        reply.bulk("keys");
        reply.bulks(combination.keys().stream()
                .map(key -> NamePattern.bytes(key.encoded()))
                .toList());
    }

    private static void report(Call call) {
        int db = call.requireInt(3);
        int count = call.requireInt(4);
        if (db < 0 || count < 1 || call.count() > FIRST_PATTERN + Refusals.MAX_PATTERNS) {
            throw new CommandException(Errors.SYNTAX);
        }
        try {
            List<NamePattern> keys =
                    call.texts(FIRST_PATTERN).stream().map(NamePattern::decode).toList();
            Refusals.of(call.server())
                    .add(new Combination(db, Need.ONE_SHARD, keys, call.text(5), call.text(6)), count);
        } catch (IllegalArgumentException _) {
            throw new CommandException(Errors.SYNTAX);
        }
        call.reply().ok();
    }
}
