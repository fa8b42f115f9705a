package dev.torc.commands.feature.server;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeySpec;
import dev.torc.protocol.reply.Reply;
import java.util.Collection;
import java.util.List;

/** Writes specs as COMMAND INFO replies. */
final class CommandInfoReply {
    private static final int FIELDS = 10;

    private CommandInfoReply() {}

    static void write(CommandSpec spec, Reply reply) {
        reply.array(FIELDS);
        reply.bulk(spec.fullName());
        reply.integer(spec.arity());
        simpleSet(spec.flagNames(), reply);
        reply.integer(spec.firstKey());
        reply.integer(spec.lastKey());
        reply.integer(spec.keyStep());
        simpleSet(spec.categoryNames(), reply);
        reply.set(spec.tips().size());
        spec.tips().forEach(reply::bulk);
        reply.set(spec.keySpecs().size());
        for (KeySpec key : spec.keySpecs()) {
            writeKeySpec(key, reply);
        }
        Collection<CommandSpec> subcommands = spec.subcommands();
        if (subcommands.isEmpty()) {
            reply.set(0);
            return;
        }
        // As Redis has it: an array where there are some, a set where there are none.
        reply.array(subcommands.size());
        for (CommandSpec subcommand : subcommands) {
            write(subcommand, reply);
        }
    }

    private static void writeKeySpec(KeySpec key, Reply reply) {
        reply.map(3);
        reply.bulk("flags");
        simpleSet(key.flagNames(), reply);
        reply.bulk("begin_search");
        switch (key.begin()) {
            case KeySpec.Index index -> {
                typed("index", 1, reply);
                reply.field("index", index.position());
            }
            case KeySpec.Keyword keyword -> {
                typed("keyword", 2, reply);
                reply.field("keyword", keyword.keyword());
                reply.field("startfrom", keyword.startFrom());
            }
            case KeySpec.Unknown _ -> typed("unknown", 0, reply);
        }
        reply.bulk("find_keys");
        switch (key.find()) {
            case KeySpec.Range range -> {
                typed("range", 3, reply);
                reply.field("lastkey", range.lastKey());
                reply.field("keystep", range.step());
                reply.field("limit", range.limit());
            }
            case KeySpec.KeyNum keyNum -> {
                typed("keynum", 3, reply);
                reply.field("keynumidx", keyNum.countAt());
                reply.field("firstkey", keyNum.firstKey());
                reply.field("keystep", keyNum.step());
            }
            case KeySpec.Unknown _ -> typed("unknown", 0, reply);
        }
    }

    /** Writes a type and begins the map of its spec, whose fields follow. */
    private static void typed(String type, int fields, Reply reply) {
        reply.map(2);
        reply.field("type", type);
        reply.bulk("spec");
        reply.map(fields);
    }

    static void simpleSet(List<String> names, Reply reply) {
        reply.set(names.size());
        names.forEach(reply::simple);
    }
}
