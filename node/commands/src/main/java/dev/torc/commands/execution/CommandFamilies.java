package dev.torc.commands.execution;

import dev.torc.commands.bitmap.BitmapCommands;
import dev.torc.commands.caching.CachingCommands;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.cluster.ClusterCommands;
import dev.torc.commands.connection.ConnectionCommands;
import dev.torc.commands.formats.FormatCheck;
import dev.torc.commands.geo.GeoCommands;
import dev.torc.commands.hash.HashCommands;
import dev.torc.commands.hyperloglog.HyperLogLogCommands;
import dev.torc.commands.key.KeyCommands;
import dev.torc.commands.list.ListCommands;
import dev.torc.commands.memcached.MemcachedCommands;
import dev.torc.commands.pubsub.PubSubCommands;
import dev.torc.commands.region.RegionCommands;
import dev.torc.commands.scripting.ScriptingCommands;
import dev.torc.commands.server.ServerCommands;
import dev.torc.commands.set.SetCommands;
import dev.torc.commands.sortedset.SortedSetCommands;
import dev.torc.commands.stream.StreamCommands;
import dev.torc.commands.string.StringCommands;
import dev.torc.commands.users.UserCommands;
import java.util.List;
import java.util.function.Consumer;

/** All commands of this server. */
public final class CommandFamilies {
    /** The families. A new one is one more line. */
    private static final List<Consumer<CommandRegistry.Builder>> FAMILIES = List.of(
            StringCommands::register,
            BitmapCommands::register,
            HyperLogLogCommands::register,
            KeyCommands::register,
            HashCommands::register,
            ListCommands::register,
            SetCommands::register,
            SortedSetCommands::register,
            GeoCommands::register,
            StreamCommands::register,
            CachingCommands::register,
            RegionCommands::register,
            PubSubCommands::register,
            ScriptingCommands::register,
            MemcachedCommands::register,
            ConnectionCommands::register,
            ServerCommands::register,
            ClusterCommands::register,
            UserCommands::register,
            FormatCheck::register,
            Transactions::register);

    private CommandFamilies() {}

    /** Creates the registry of all commands. */
    public static CommandRegistry all() {
        CommandRegistry.Builder commands = CommandRegistry.builder();
        FAMILIES.forEach(family -> family.accept(commands));
        return commands.build();
    }
}
