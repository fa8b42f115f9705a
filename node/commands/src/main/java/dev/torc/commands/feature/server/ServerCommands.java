package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.ScriptClock;
import dev.torc.commands.feature.combinations.CombinationsCommand;
import dev.torc.commands.feature.server.info.InfoCommand;

/** Attaches the commands about the server, and runs the short ones. */
public final class ServerCommands {
    private static final long MICROS_A_SECOND = 1_000_000;

    private ServerCommands() {}

    public static void register(CommandRegistry.Builder commands) {
        ControlCommands.register(commands);
        CommandCommand.register(commands);
        CommandLogCommands.register(commands);
        HotKeysCommand.register(commands);
        PersistenceCommands.register(commands);
        ReplicationCommands.register(commands);
        commands.on("config|get", ConfigCommand::get)
                .on("config|set", ConfigCommand::set)
                .on("config|resetstat", ConfigCommand::resetStatistics)
                .on("config|rewrite", ConfigCommand::rewrite)
                .on("torc|config", ClusterConfigCommand::run)
                .on("info", InfoCommand::info)
                .on("latency|latest", LatencyCommand::latest)
                .on("latency|history", LatencyCommand::history)
                .on("latency|reset", LatencyCommand::reset)
                .on("latency|graph", LatencyCommand::graph)
                .on("latency|doctor", LatencyCommand::doctor)
                .on("latency|histogram", LatencyHistogram::reply)
                .on("memory|usage", MemoryCommand::usage)
                .on("memory|stats", MemoryCommand::stats)
                .on("memory|doctor", MemoryCommand::doctor)
                .on("memory|purge", MemoryCommand::purge)
                .on("memory|malloc-stats", MemoryCommand::mallocStats)
                .on("time", ServerCommands::time)
                .on("dbsize", call -> call.reply().integer(call.keyspace().size(call.db())))
                .on("lolwut", Lolwut::lolwut)
                .on("torc|hotkeys", TorcCommand::hotKeys)
                .on("torc|bigkeys", TorcCommand::bigKeys)
                .on("torc|prefixes", PrefixesCommand::run)
                .on("torc|combinations", CombinationsCommand::run)
                .on("torc|slots", TorcCommand::slots)
                .on("torc|load", TorcCommand::load);
    }

    private static void time(Call call) {
        long micros = ScriptClock.of(call).wallMicros();
        call.reply().array(2);
        call.reply().bulkInteger(micros / MICROS_A_SECOND);
        call.reply().bulkInteger(micros % MICROS_A_SECOND);
    }
}
