package dev.torc.commands.feature.server.info;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.feature.cluster.ProxyConnections;
import dev.torc.commands.feature.hosting.HostedSessions;
import dev.torc.commands.feature.users.Users;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/** INFO [section ...]: replies with the server's state. */
public final class InfoCommand {

    /** @param byDefault whether INFO without arguments shows it */
    private record Section(String name, boolean byDefault, BiConsumer<InfoSource, InfoText> writer) {}

    /** The sections in Redis's order. */
    private static final List<Section> SECTIONS = List.of(
            new Section("server", true, ProcessSections::server),
            new Section("clients", true, ClientsSection::clients),
            new Section("memory", true, MemorySection::memory),
            new Section("persistence", true, PersistenceSection::persistence),
            new Section("stats", true, StatsSection::stats),
            new Section("replication", true, ReplicationSection::replication),
            new Section("cpu", true, ProcessSections::cpu),
            new Section("hotkeys", true, StatsSection::hotKeys),
            new Section("modules", true, RestingSections::modules),
            new Section("commandstats", false, CommandSections::commandStats),
            new Section("errorstats", true, CommandSections::errorStats),
            new Section("latencystats", false, CommandSections::latencyStats),
            new Section("cluster", true, RestingSections::cluster),
            new Section("regions", true, RegionsSection::regions),
            new Section("eviction", true, EvictionSection::eviction),
            new Section("ssd", true, SsdSection::ssd),
            new Section("compression", true, CompressionSection::compression),
            new Section("tags", true, TagsSection::tags),
            new Section("shield", true, ShieldSection::shield),
            new Section("search", true, SearchSection::search),
            new Section("curve", false, CurveSection::curve),
            new Section("keyspace", true, KeyspaceSection::keyspace),
            new Section("objectives", true, Objectives::section));

    /** Sections that a proxy leaves out. An empty one would say that its nodes have no keys, or have had no errors. */
    private static final Set<String> OF_KEYS = Set.of(
            "commandstats",
            "errorstats",
            "latencystats",
            "regions",
            "eviction",
            "ssd",
            "compression",
            "tags",
            "shield",
            "search",
            "curve",
            "keyspace",
            "objectives");

    private static final Section SERVER_OF_PROXY = new Section("server", true, (now, out) -> {
        ProcessSections.server(now, out);
        out.field("torc_role", "proxy");
    });

    private static final Map<String, ?> AS_STANDALONE = Map.of("redis_mode", "standalone", "cluster_enabled", 0);

    private static final Pattern PORT = Pattern.compile("(?m)^(?<field>tcp_port:|slave\\d+:ip=[^,]*,port=)(\\d+)");

    private InfoCommand() {}

    public static void info(Call call) {
        Set<String> wanted = wanted(call.texts(1));
        InfoText out = new InfoText(call.client().hosted() == null ? Map.of() : AS_STANDALONE, false);
        InfoSource now = new InfoSource(
                call.server(),
                call.nowMs(),
                ProxyConnections.includes(call.client()),
                () -> Users.of(call.server()).mayRunOnAllKeys(call.client(), "info"));
        String text = read(SECTIONS, now, wanted, out).toString();
        if (call.client().hosted() != null) {
            HostedSessions sessions = HostedSessions.of(call.server());
            text = PORT.matcher(text)
                    .replaceAll(found -> "${field}"
                            + sessions.portFor(
                                    call.client(),
                                    Integer.parseInt(found.group(2)),
                                    found.group().startsWith("slave")));
        }
        call.reply().verbatim("txt", text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Returns the names of sections in lower case, or default, all, everything, as INFO's arguments ask for them. */
    public static Set<String> wanted(List<String> arguments) {
        Set<String> wanted = new HashSet<>();
        arguments.forEach(argument -> wanted.add(argument.toLowerCase(Locale.ROOT)));
        if (arguments.isEmpty()) {
            wanted.add("default");
        }
        if (wanted.contains("module_list")) {
            wanted.add("modules");
        }
        return wanted;
    }

    /** Returns all fields of all sections. */
    public static InfoText all(ServerState server, long nowMs) {
        return read(
                SECTIONS,
                new InfoSource(server, nowMs, false, () -> false),
                Set.of("all"),
                new InfoText(Map.of(), true));
    }

    /**
     * Returns the sections that a proxy has too.
     *
     * @param own values that stand for those of some fields
     */
    public static InfoText ofProxy(ServerState server, Set<String> wanted, Map<String, ?> own) {
        List<Section> sections = SECTIONS.stream()
                .filter(section -> !OF_KEYS.contains(section.name))
                .map(section -> section.name.equals("server") ? SERVER_OF_PROXY : section)
                .toList();
        return read(
                sections, new InfoSource(server, server.wallMs(), false, () -> false), wanted, new InfoText(own, true));
    }

    private static InfoText read(List<Section> sections, InfoSource now, Set<String> wanted, InfoText out) {
        boolean all = wanted.contains("all") || wanted.contains("everything");
        boolean byDefault = wanted.contains("default");
        for (Section section : sections) {
            if (all || byDefault && section.byDefault || wanted.contains(section.name)) {
                section.writer.accept(now, out);
            }
        }
        return out;
    }
}
