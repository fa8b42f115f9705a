package dev.torc.commands.execution;

import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.data.bitmap.BitmapCommands;
import dev.torc.commands.data.bloom.BloomCommands;
import dev.torc.commands.data.geo.GeoCommands;
import dev.torc.commands.data.hash.HashCommands;
import dev.torc.commands.data.hyperloglog.HyperLogLogCommands;
import dev.torc.commands.data.json.JsonCommands;
import dev.torc.commands.data.key.KeyCommands;
import dev.torc.commands.data.list.ListCommands;
import dev.torc.commands.data.set.SetCommands;
import dev.torc.commands.data.sortedset.SortedSetCommands;
import dev.torc.commands.data.stream.StreamCommands;
import dev.torc.commands.data.string.StringCommands;
import dev.torc.commands.feature.caching.CachingCommands;
import dev.torc.commands.feature.cluster.ClusterCommands;
import dev.torc.commands.feature.connection.ConnectionCommands;
import dev.torc.commands.feature.memcached.MemcachedCommands;
import dev.torc.commands.feature.pubsub.PubSubCommands;
import dev.torc.commands.feature.region.RegionCommands;
import dev.torc.commands.feature.scripting.ScriptingCommands;
import dev.torc.commands.feature.search.SearchGroup;
import dev.torc.commands.feature.server.ModuleCommands;
import dev.torc.commands.feature.server.ServerCommands;
import dev.torc.commands.feature.shield.ShieldCommands;
import dev.torc.commands.feature.users.UserCommands;
import java.util.List;
import java.util.function.Consumer;

/** All commands of this server. */
public final class CommandGroups {
    /** The groups. A new one is one more line. */
    private static final List<Consumer<CommandRegistry.Builder>> GROUPS = List.of(
            StringCommands::register,
            BitmapCommands::register,
            HyperLogLogCommands::register,
            BloomCommands::register,
            KeyCommands::register,
            HashCommands::register,
            ListCommands::register,
            SetCommands::register,
            SortedSetCommands::register,
            GeoCommands::register,
            StreamCommands::register,
            JsonCommands::register,
            SearchGroup::register,
            CachingCommands::register,
            ShieldCommands::register,
            RegionCommands::register,
            PubSubCommands::register,
            ScriptingCommands::register,
            MemcachedCommands::register,
            ConnectionCommands::register,
            ServerCommands::register,
            ModuleCommands::register,
            ClusterCommands::register,
            UserCommands::register,
            Transactions::register,
            CrossShardCommands::register);

    private CommandGroups() {}

    /** Creates the registry of all commands. */
    public static CommandRegistry all() {
        CommandRegistry.Builder commands = CommandRegistry.builder();
        GROUPS.forEach(group -> group.accept(commands));
        return commands.build();
    }
}
